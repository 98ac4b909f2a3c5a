//! Runs a guide as the page does for a reader who skips its tasks, and checks its predictions.

use crate::base::time::{Instant, Span};
use crate::settings::json::{Json, object};
use crate::settings::text;
use crate::sim::expect::Since;
use crate::sim::goal::{Reached, play_until};
use crate::sim::scenario::Scenario;
use crate::sim::timeline::Timeline;
use crate::sim::world::answer::holds;

/// How long the page waits for a step's `until`.
const PATIENCE: Span = Span::from_ms(60_000);
/// A task begins this long before its solution.
const LEAD: Span = Span::from_ms(1);
/// For each step.
const EVENTS_MAX: u64 = 5_000_000;

impl Scenario {
    /// Runs the guide, and names each prediction that does not have exactly one true choice.
    pub fn check_predictions(&self) -> Vec<String> {
        let json = text::parse(&self.to_json()).unwrap_or(Json::Null);
        let steps = list(json.get("guide")).to_vec();
        let Some(last) = steps.iter().rposition(|step| !choices(step).is_empty()) else {
            return Vec::new();
        };
        let mut reader = Reader { json, timeline: Timeline::without_history(self.clone()) };
        let mut warnings = Vec::new();
        for (index, step) in steps[..=last].iter().enumerate() {
            let place = format!("guide[{index}], step {}", index + 1);
            match reader.take(step) {
                Ok(count) if count == 1 || choices(step).is_empty() => {}
                Ok(count) => warnings.push(format!(
                    "{place}: {count} choices of the prediction hold when the step ends. \
                     Exactly one must, so check each `when`"
                )),
                Err(reason) => {
                    warnings.push(format!("{place}: no further prediction was checked: {reason}"));
                    break;
                }
            }
        }
        warnings
    }
}

struct Reader {
    /// The scenario, with the settings and the solutions of the steps so far.
    json: Json,
    timeline: Timeline,
}

impl Reader {
    /// Runs a step, and returns how many of its choices hold at its end.
    fn take(&mut self, step: &Json) -> Result<usize, String> {
        let solution = list(step.get("do").and_then(|task| task.get("solution")));
        if field(step, "do").is_some() && solution.is_empty() {
            return Err("the task has no solution".into());
        }
        let settings = field(step, "with");
        let now = self.timeline.world().now();
        let mut start = time(step, "from_ms").unwrap_or(settings.map_or(now, |_| Instant::ZERO));
        if let Some(first) = solution.first().and_then(|entry| time(entry, "at_ms")) {
            start = start.min(Instant(first.0.saturating_sub(LEAD.0)));
        }
        if settings.is_some() || !solution.is_empty() || start < now {
            self.restart(settings, solution)?;
        }
        let until = field(step, "until");
        let end = match (time(step, "at_ms"), solution.last().and_then(|it| time(it, "at_ms"))) {
            (_, Some(solved)) => solved + PATIENCE,
            (Some(end), None) => end,
            (None, None) => until.map_or(start, |_| start + PATIENCE),
        };

        let timeline = &mut self.timeline;
        let has_started = timeline.advance(start, EVENTS_MAX);
        let (scenario, since) = (timeline.scenario().clone(), Since::now(timeline.world()));
        let predicate = |json| scenario.goal(&to_text(json), &since).map_err(|it| it.to_string());
        let end = end.min(scenario.until());
        let has_ended = match until {
            Some(goal) => {
                play_until(timeline, &predicate(goal)?, end, EVENTS_MAX) != Reached::Budget
            }
            None => timeline.advance(end, EVENTS_MAX),
        };
        if !has_started || !has_ended {
            return Err(format!("the step takes more than {EVENTS_MAX} events"));
        }
        let conditions = choices(step).iter().filter_map(|choice| choice.get("when"));
        conditions.map(|when| Ok(usize::from(holds(&predicate(when)?, timeline.world())))).sum()
    }

    fn restart(&mut self, settings: Option<&Json>, solution: &[Json]) -> Result<(), String> {
        let mut config = field(&self.json, "config").cloned().unwrap_or(object(Vec::new()));
        if let Some(Json::Object(settings)) = settings {
            settings.iter().for_each(|(name, value)| config.set(name, value.clone()));
        }
        // A saved run may already contain the solution.
        let script = list(self.json.get("script"));
        let added = solution.iter().filter(|entry| !script.contains(entry));
        let script = script.iter().chain(added).cloned().collect();
        self.json.set("config", config);
        self.json.set("script", script);
        let scenario = Scenario::from_json(&to_text(&self.json)).map_err(|it| it.to_string())?;
        self.timeline = Timeline::without_history(scenario);
        Ok(())
    }
}

fn field<'j>(json: &'j Json, name: &str) -> Option<&'j Json> {
    json.get(name).filter(|value| !value.is_null())
}

fn list(json: Option<&Json>) -> &[Json] {
    if let Some(Json::List(items)) = json { items } else { &[] }
}

fn choices(step: &Json) -> &[Json] {
    list(step.get("ask").and_then(|ask| ask.get("choices")))
}

fn time(json: &Json, name: &str) -> Option<Instant> {
    json.get(name).and_then(Json::as_f64).map(Instant::from_ms_f64)
}

fn to_text(json: &Json) -> String {
    serde_json::to_string(json).expect("a JSON value can be written")
}

//! The experiment as a table: what was measured, the model, and what was published.

use std::fmt::Write as _;

use crate::base::time::Span;
use crate::settings::json::{Json, object};
use crate::sim::experiment::Table;
use crate::sim::experiment::staleness::wars::{Model, percentile};
use crate::sim::experiment::staleness::{Case, Environment, Played};

/// Of every thousand gets so many are to be fresh.
const MOST: usize = 999;
/// The half width of 95% of a normal distribution, in standard deviations.
const Z: f64 = 1.96;

/// One setting in one environment.
pub struct Row {
    case: Case,
    model: Model,
    played: Played,
}

impl Row {
    pub fn new(case: Case, trials: u32) -> Row {
        Row { case, model: Model::of(&case, trials), played: Played::default() }
    }

    pub fn case(&self) -> &Case {
        &self.case
    }

    /// When gets begin: those that the environment names, and the one from which on 99.9% are fresh
    /// by the model.
    pub fn moments(&self) -> Vec<Span> {
        let mut moments = self.case.environment.moments();
        moments.push(self.fresh_after());
        moments
    }

    fn fresh_after(&self) -> Span {
        percentile(&self.model.fresh_after, MOST)
    }

    pub fn add(&mut self, played: Played) {
        self.played.add(played);
    }

    pub fn end(&mut self) {
        self.played.get_times.sort_unstable();
        self.played.put_times.sort_unstable();
    }

    /// The 99.9th percentiles in milliseconds, of gets and of puts: measured, and by the model.
    pub fn latencies(&self) -> [[f64; 2]; 2] {
        let Row { model, played, .. } = self;
        let rare = |times: &[Span]| percentile(times, MOST).as_ms_f64();
        [
            [rare(&played.get_times), rare(&model.get_times)],
            [rare(&played.put_times), rare(&model.put_times)],
        ]
    }

    /// The part of gets that was stale, at each of the moments: measured, and by the model.
    pub fn stale(&self) -> Vec<[f64; 2]> {
        let share = |&[gets, stale]: &[u32; 2]| f64::from(stale) / f64::from(gets.max(1));
        let moments = self.moments().into_iter().zip(&self.played.gets);
        moments.map(|(after, counted)| [share(counted), self.model.stale(after)]).collect()
    }
}

/// Where the true share lies with 95%, after so many of all: Wilson's interval.
pub fn interval(found: u32, all: u32) -> [f64; 2] {
    let (found, all) = (f64::from(found), f64::from(all.max(1)));
    let share = found / all;
    let middle = share + Z * Z / (2.0 * all);
    let half = Z * (share * (1.0 - share) / all + Z * Z / (4.0 * all * all)).sqrt();
    [middle - half, middle + half].map(|end| (end / (1.0 + Z * Z / all)).clamp(0.0, 1.0))
}

/// By how many percent the one is more than the other.
fn more(one: f64, other: f64) -> f64 {
    100.0 * (one / other - 1.0)
}

pub fn table(rows: &[Row]) -> Table {
    let json = object(vec![
        ("experiment", "staleness".into()),
        ("paper", "PVLDB 5(8) 2012, Table 4".into()),
        ("rows", rows.iter().map(to_json).collect()),
    ]);
    Table { json, text: text(rows) }
}

fn to_json(row: &Row) -> Json {
    let Case { environment, n, r, w } = row.case;
    let gets = row.moments().into_iter().zip(&row.played.gets).zip(row.stale());
    let gets = gets.map(|((after, &[gets, stale]), [share, model])| {
        object(vec![
            ("after_ms", after.as_ms_f64().into()),
            ("gets", gets.into()),
            ("stale", stale.into()),
            ("share", share.into()),
            ("interval", interval(stale, gets).into_iter().collect()),
            ("model", model.into()),
        ])
    });
    let [[get, get_model], [put, put_model]] = row.latencies();
    let mut fields = vec![
        ("network", environment.name.into()),
        ("n", n.into()),
        ("r", r.into()),
        ("w", w.into()),
        ("gets", gets.collect()),
        ("get_p999_ms", get.into()),
        ("put_p999_ms", put.into()),
        (
            "model",
            object(vec![
                ("get_p999_ms", get_model.into()),
                ("put_p999_ms", put_model.into()),
                ("fresh_after_ms", row.fresh_after().as_ms_f64().into()),
            ]),
        ),
    ];
    if let Some(published) = row.case.published() {
        fields.push(("published", Json::of(&published.view())));
    }
    object(fields)
}

fn text(rows: &[Row]) -> String {
    let mut text = String::from(
        "Probability of a stale read, by the time since a write was acknowledged. The \
         coordinator is\nnot a replica, and repair is off. \"model\" is the WARS model with the \
         same latencies, and\n\"published\" is Table 4 of the PBS paper (PVLDB 5(8), 2012).\n",
    );
    let mut before = "";
    for row in rows {
        let environment = row.case.environment;
        if environment.name != before {
            before = environment.name;
            let of = rows.iter().filter(|row| row.case.environment.name == before);
            stale(&mut text, environment, of.clone());
            latencies(&mut text, of);
        }
    }
    text
}

fn stale<'r>(text: &mut String, environment: &Environment, rows: impl Iterator<Item = &'r Row>) {
    let _ = writeln!(text, "\n{}: {}\n", environment.name, environment.about);
    let _ = write!(text, "stale gets, % after ms");
    for after in environment.moments() {
        let _ = write!(text, " {:>6}", after.as_ms_f64());
    }
    text.push('\n');
    for row in rows {
        let Case { n, r, w, .. } = row.case;
        for (at, what) in ["measured", "model"].into_iter().enumerate() {
            let setting = if at == 0 { format!("N={n} R={r} W={w}") } else { String::new() };
            let _ = write!(text, "{setting:<12}{what:>10}");
            for share in row.stale().iter().take(environment.moments().len()) {
                let _ = write!(text, " {:>6.2}", 100.0 * share[at]);
            }
            text.push('\n');
        }
        let _ = write!(text, "{:<12}{:>10}", "", "95% ±");
        for &[gets, stale] in row.played.gets.iter().take(environment.moments().len()) {
            let [low, high] = interval(stale, gets);
            let _ = write!(text, " {:>6.2}", 50.0 * (high - low));
        }
        text.push('\n');
    }
}

fn latencies<'r>(text: &mut String, rows: impl Iterator<Item = &'r Row>) {
    let _ = writeln!(
        text,
        "\n99.9th of latencies, ms  get  model published    %     put  model published    %   \
         99.9% fresh after (measured then)"
    );
    for row in rows {
        let Case { n, r, w, .. } = row.case;
        let published = row.case.published();
        let _ = write!(text, "N={n} R={r} W={w}       ");
        let known = [published.map(|row| row.get), published.map(|row| row.put)];
        for ([measured, model], known) in row.latencies().into_iter().zip(known) {
            let _ = write!(text, " {measured:>7.2} {model:>7.2}");
            let _ = match known {
                Some(known) => write!(text, " {known:>8.2} {:>+4.1}", more(measured, known)),
                None => write!(text, " {:>8} {:>4}", "-", "-"),
            };
        }
        let then = row.stale().last().map_or(0.0, |share| 100.0 * (1.0 - share[0]));
        let _ = write!(text, " {:>8.2} ({then:.2}%)", row.fresh_after().as_ms_f64());
        let _ = match published {
            Some(published) => writeln!(text, ", published {}", published.fresh_after),
            None => writeln!(text),
        };
    }
}

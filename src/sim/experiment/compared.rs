//! The paper's own figures as points for a plot: what is measured, beside what the paper has.

use crate::api;
use crate::sim::experiment::{coordination, divergence, partitioning, write_buffer};

/// How many random rings a point of Figure 8 is the mean of, at most.
const RINGS: u32 = 300;

pub struct Compared {
    pub series: &'static str,
    /// Where on the axis.
    pub at: String,
    pub measured: f64,
    pub published: Option<f64>,
}

impl Compared {
    pub fn view(&self) -> api::PaperPoint {
        let Compared { series, measured, published, .. } = *self;
        api::PaperPoint { series, at: self.at.clone(), measured, published }
    }
}

/// One part of an experiment, so that somebody can be shown how far it is; none past the last.
pub fn part(name: &str, part: usize) -> Vec<Compared> {
    match (name, part) {
        ("partitioning", _) => figure_8(part),
        ("coordination", 0) => table_2(),
        ("write-buffer", 0) => figure_5(),
        ("divergence", _) => carts(part),
        _ => Vec::new(),
    }
}

fn figure_8(part: usize) -> Vec<Compared> {
    let Some(&tokens) = partitioning::TOKENS.get(part) else { return Vec::new() };
    let point = partitioning::point(tokens, RINGS);
    let series = ["strategy 1", "strategy 2", "strategy 3"].into_iter().zip(point.efficiency);
    let all = series.zip(partitioning::PLOT).map(|((series, measured), plot)| Compared {
        series,
        at: point.metadata.to_string(),
        measured,
        published: Some(plot[part]),
    });
    all.collect()
}

/// How many times as long requests take that servers coordinate.
fn table_2() -> Vec<Compared> {
    let ratios = |[server, client]: [coordination::Row; 2]| {
        [
            ("99.9th, get", server.read.p999 / client.read.p999),
            ("99.9th, put", server.write.p999 / client.write.p999),
            ("mean, get", server.read.mean / client.read.mean),
            ("mean, put", server.write.mean / client.write.mean),
        ]
    };
    let both = ratios(coordination::rows()).into_iter().zip(ratios(coordination::PAPER));
    let all = both.map(|((at, measured), (_, published))| Compared {
        series: "servers against clients",
        at: at.into(),
        measured,
        published: Some(published),
    });
    all.collect()
}

/// How many times shorter the 99.9th percentile of puts is with a buffer.
fn figure_5() -> Vec<Compared> {
    let rows = write_buffer::rows();
    let [none, buffers @ ..] = &rows[..] else { return Vec::new() };
    let buffers = buffers.iter().filter(|row| !row.is_durable);
    let all = buffers.map(|row| Compared {
        series: "none against a buffer",
        at: row.objects.to_string(),
        measured: none.p999_ms / row.p999_ms,
        published: (row.objects == 1_000).then_some(write_buffer::RATIO_IN_THE_PAPER),
    });
    all.collect()
}

/// Gets of carts that found one version, in percent.
fn carts(part: usize) -> Vec<Compared> {
    let Some(case) = divergence::CASES.get(part) else { return Vec::new() };
    let published = (part == 0).then_some(divergence::PAPER[0]);
    let (series, at) = ("one version", case.what.into());
    vec![Compared { series, at, measured: case.measure()[0], published }]
}

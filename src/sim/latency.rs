//! Distributions of latency, as the literature gives them: mixtures of Pareto and exponential
//! parts.
//!
//! A draw is an integer and so is what comes of it. Between them are logarithms and powers made of
//! `+ − × ÷`, with the same bits natively and in every engine; the platform's differ.

use std::rc::Rc;

use crate::base::rng::{Probability, Rng};
use crate::base::time::Span;

/// One after another, each with its share of the draws.
pub type Mixture = Rc<[Part]>;

/// One component of a latency distribution.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Part {
    /// Its share and that of all before it.
    pub up_to: Probability,
    pub law: Law,
}

/// Lengths of time are in nanoseconds.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Law {
    Pareto { least: f64, alpha: f64 },
    Exponential { mean: f64 },
}

/// However heavy the tail, no message takes longer.
const LONGEST: f64 = 3.6e12;
/// Whole numbers up to here are exact in a float.
const STEPS: f64 = 9_007_199_254_740_992.0;

/// Of one part at least. Apart, lest each message pay for what few rings have.
#[cold]
#[inline(never)]
pub fn draw(parts: &[Part], rng: &mut Rng) -> Span {
    let share = Probability::draw(rng);
    let part = parts.iter().find(|part| share < part.up_to).unwrap_or(&parts[parts.len() - 1]);
    // From 2⁻⁵³ to 1: how rare it is to take so long.
    let rarity = ((rng.next_u64() >> 11) + 1) as f64 / STEPS;
    let surprise = -libm::log(rarity);
    let taken = match part.law {
        Law::Pareto { least, alpha } => least * libm::exp(surprise / alpha),
        Law::Exponential { mean } => surprise * mean,
    };
    Span(taken.min(LONGEST) as u64)
}

#[cfg(test)]
mod tests {
    use super::*;
    #[cfg(target_arch = "wasm32")]
    use wasm_bindgen_test::wasm_bindgen_test as test;

    fn drawn(parts: &[Part], count: usize) -> Vec<u64> {
        let mut rng = Rng::from_u64(7);
        let mut all: Vec<u64> = (0..count).map(|_| draw(parts, &mut rng).0).collect();
        all.sort_unstable();
        all
    }

    /// Which part of the draws took longer than so many nanoseconds.
    fn longer(all: &[u64], than: f64) -> f64 {
        all.iter().filter(|&&taken| taken as f64 > than).count() as f64 / all.len() as f64
    }

    #[test]
    fn a_mixture_has_the_tail_of_its_parts() {
        let pareto = Law::Pareto { least: 1e6, alpha: 2.0 };
        let half = Part { up_to: Probability::from_f64(0.5), law: pareto };
        let mean = 5e6;
        let all = drawn(&[half, Part { law: Law::Exponential { mean }, ..half }], 100_000);
        // At 10 ms: (1/10)² of the one half, e⁻² of the other.
        assert!((longer(&all, 1e7) - (0.01 + 0.135_335) / 2.0).abs() < 0.003);
        // At 1 ms: all of the one, e^-0.2 of the other.
        assert!((longer(&all, 1e6) - (1.0 + 0.818_731) / 2.0).abs() < 0.003);
    }

    #[test]
    fn the_heaviest_tail_ends() {
        let law = Law::Pareto { least: 1e6, alpha: 0.001 };
        let all = drawn(&[Part { up_to: Probability::NEVER, law }], 100);
        assert_eq!(all.last(), Some(&(LONGEST as u64)));
    }
}

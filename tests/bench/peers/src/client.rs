//! A client of W2: puts a value, waits, gets the same key, waits, and begins again.

use rand::rngs::SmallRng;
use rand::{RngExt, SeedableRng};

use crate::node::{Ask, Record};
use crate::{KEYS, OPERATIONS, VIOLATIONS, count};

pub struct Client {
    id: u32,
    nodes: u32,
    rng: SmallRng,
    /// What it put, until it has been read back.
    own: Option<Record>,
    key: u32,
}

impl Client {
    pub fn new(id: u32, nodes: u32) -> Client {
        let rng = SmallRng::seed_from_u64(1_000_000 + u64::from(id));
        Client { id, nodes, rng, own: None, key: 0 }
    }

    /// What it asks next, and through which node.
    pub fn ask(&mut self) -> (u32, Ask) {
        let through = self.rng.random_range(0..self.nodes);
        let value = match self.own {
            Some(_) => None,
            None => {
                self.key = self.rng.random_range(0..KEYS);
                Some(self.rng.random())
            }
        };
        (through, Ask { client: self.id, key: self.key, value })
    }

    /// The record that it put, or that was found.
    pub fn on_answer(&mut self, answer: Option<Record>) {
        count(&OPERATIONS);
        match self.own.take() {
            None => self.own = answer,
            Some(own) if answer.is_none_or(|found| found < own) => count(&VIOLATIONS),
            Some(_) => {}
        }
    }

    /// No answer came in time.
    pub fn on_timeout(&mut self) {
        count(&VIOLATIONS);
        self.own = None;
    }
}

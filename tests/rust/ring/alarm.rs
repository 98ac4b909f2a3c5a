//! Lets a test sleep until a transport has input, or a timer of the browser expires.

use std::cell::Cell;
use std::rc::Rc;

use js_sys::{Function, Promise};
use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    /// Returns the browser's monotonic time.
    #[wasm_bindgen(js_namespace = performance, js_name = now)]
    pub fn now_ms() -> f64;

    #[wasm_bindgen(js_name = setTimeout)]
    fn set_timeout(callback: &Function, ms: f64) -> i32;

    #[wasm_bindgen(js_name = clearTimeout)]
    fn clear_timeout(timer: i32);
}

pub struct Alarm {
    /// Resolves the promise that `sleep_until` awaits.
    resolve: Rc<Cell<Option<Function>>>,
    callback: Function,
}

impl Alarm {
    pub fn new() -> Alarm {
        let resolve = Rc::new(Cell::new(None::<Function>));
        let pending = Rc::clone(&resolve);
        let callback = Closure::<dyn Fn()>::new(move || {
            if let Some(resolve) = pending.take() {
                resolve.call0(&JsValue::UNDEFINED).expect("resolving a promise does not throw");
            }
        });
        Alarm { resolve, callback: callback.into_js_value().unchecked_into() }
    }

    /// Returns a function that ends the current sleep.
    pub fn callback(&self) -> Function {
        self.callback.clone()
    }

    /// Sleeps until a time on the clock of [`now_ms`], or until the callback is called.
    pub async fn sleep_until(&self, at_ms: f64) {
        let timer = set_timeout(&self.callback, (at_ms - now_ms()).ceil());
        let woken = Promise::new(&mut |resolve, _| self.resolve.set(Some(resolve)));
        woken.await.expect("the promise is never rejected");
        clear_timeout(timer);
    }
}

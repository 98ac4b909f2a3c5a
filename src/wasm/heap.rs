//! The global allocator of the wasm modules.
//!
//! Each `memory.grow` gives JavaScript a new buffer, and a large one triggers a garbage collection.
//! Growing page by page, as `talc` does by default, makes large runs many times slower.
#![allow(unsafe_code, reason = "a global allocator")]

use std::alloc::Layout;
use std::arch::wasm32::{memory_grow, memory_size};
use std::ptr::NonNull;
use std::sync::atomic::Ordering::Relaxed;
use std::sync::atomic::{AtomicBool, AtomicUsize};

use talc::base::Talc;
use talc::base::binning::Binning;
use talc::cell::TalcSyncCell;
use talc::source::Source;
use talc::wasm::WasmBinning;

const PAGE_BYTES: usize = 1 << 16;
/// By default one page short of 4 GiB, so that the end of the heap has an address.
static PAGES_MAX: AtomicUsize = AtomicUsize::new((1 << 16) - 1);
static IS_EXHAUSTED: AtomicBool = AtomicBool::new(false);

#[global_allocator]
static ALLOCATOR: TalcSyncCell<Geometric, WasmBinning> =
    TalcSyncCell::new_wasm(Geometric { heap_end: None });

/// Makes every allocation fail that would grow the memory beyond `bytes`.
#[cfg(feature = "world")]
pub(super) fn limit(bytes: usize) {
    PAGES_MAX.store(bytes / PAGE_BYTES, Relaxed);
}

/// Returns whether an allocation has failed.
#[cfg(feature = "world")]
pub(super) fn is_exhausted() -> bool {
    IS_EXHAUSTED.load(Relaxed)
}

/// Grows the memory by an eighth at a time.
#[derive(Debug)]
struct Geometric {
    heap_end: Option<NonNull<u8>>,
}

// SAFETY: `acquire` does not allocate.
unsafe impl Source for Geometric {
    fn acquire<B: Binning>(talc: &mut Talc<Self, B>, layout: Layout) -> Result<(), ()> {
        // The extra page holds the allocator's metadata.
        let needed = (layout.size() + layout.align()).div_ceil(PAGE_BYTES) + 1;
        let (start, bytes) = grow(needed).ok_or(())?;
        // SAFETY: the pages are new, so nothing else uses them. A heap is extended only if it ends
        // where they start.
        talc.source.heap_end = unsafe {
            match talc.source.heap_end.filter(|end| end.as_ptr() == start) {
                Some(end) => Some(talc.extend(end, start.wrapping_add(bytes))),
                None => talc.claim(start, bytes),
            }
        };
        Ok(())
    }
}

/// Adds at least `needed` pages and returns their address and size. Steps shrink near the limit.
fn grow(needed: usize) -> Option<(*mut u8, usize)> {
    let size = memory_size::<0>();
    // A failed attempt costs several garbage collections, so the last few percent stay unused.
    let needed = needed.max(size / 32);
    let mut pages = needed.max(size / 8);
    while size + pages > PAGES_MAX.load(Relaxed) || memory_grow::<0>(pages) == usize::MAX {
        if pages == needed {
            IS_EXHAUSTED.store(true, Relaxed);
            return None;
        }
        pages = needed.max(pages / 2);
    }
    Some(((size * PAGE_BYTES) as *mut u8, pages * PAGE_BYTES))
}

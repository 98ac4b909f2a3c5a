//! Real hosts over a loopback transport, with journals that a kill may tear.

mod damage;
mod deletes;
mod growth;
mod kept;
mod loopback;
mod operations;
mod restore;

use dynamo_playground::data::partitioning::Partitioning;
use dynamo_playground::host::{BadStart, Founding, Host, Refused, Start};
use dynamo_playground::protocol::message::{FailureReason, Reply};
use dynamo_playground::wire::Secret;
use dynamo_playground::wire::journal;

use loopback::{Loopback, start, start_with};

fn is_accepted(reply: Option<&Reply>) -> bool {
    matches!(reply, Some(Reply::Put { .. }))
}

#[test]
fn three_hosts_become_one_ring_and_a_put_through_one_is_got_through_another() {
    let mut ring = Loopback::ring(&["A", "B", "C"], 1);
    for at in 0..3 {
        assert!(ring.host(at).is_member(), "{at}");
        assert_eq!(ring.host(at).view().members().len(), 3);
    }
    let put = ring.put(0, "cart:ann", "milk");
    ring.run(200);
    assert!(is_accepted(ring.reply(0, put)));
    for at in 0..3 {
        assert_eq!(ring.values(at, "cart:ann"), Some(vec!["milk".into()]), "through {at}");
    }
}

#[test]
fn what_was_acknowledged_survives_twenty_kills_with_torn_journals() {
    let mut ring = Loopback::ring(&["A", "B", "C"], 2);
    let mut acknowledged = Vec::new();
    for round in 0..20 {
        let victim = round % 3;
        let through = (victim + 1) % 3;
        let mut puts = Vec::new();
        for n in 0..4 {
            let key = format!("key-{round}-{n}");
            puts.push((through, ring.put(through, &key, &key), key.clone()));
            puts.push((victim, ring.put(victim, &format!("{key}-v"), &key), format!("{key}-v")));
            ring.run(2);
        }
        // What the victim has acknowledged by now counts; the rest it never did.
        let heard = |ring: &Loopback, at, request| is_accepted(ring.reply(at, request));
        let (victims, others): (Vec<_>, Vec<_>) =
            puts.into_iter().partition(|&(at, ..)| at == victim);
        let done = victims.into_iter().filter(|&(at, request, _)| heard(&ring, at, request));
        acknowledged.extend(done.map(|(_, _, key)| key));
        ring.kill(victim);
        ring.run(1_500);
        let done = others.into_iter().filter(|&(at, request, _)| heard(&ring, at, request));
        acknowledged.extend(done.map(|(_, _, key)| key));
        ring.open(victim);
        ring.run(3_000);
    }
    assert!(acknowledged.len() > 60, "most were taken: {}", acknowledged.len());
    ring.run(15_000);
    for (n, key) in acknowledged.iter().enumerate() {
        let values = ring.values(n % 3, key).expect("a get is answered");
        assert_eq!(values.len(), 1, "{key}");
    }
    for at in 0..3 {
        assert_eq!(ring.host(at).view().hints().len(), 0, "hints of {at} have gone home");
        for key in &acknowledged {
            let held =
                ring.host(at).view().store().records().any(|(k, _)| k.bytes() == key.as_bytes());
            assert!(held, "{key} is back at {at}: after handoff every copy is there");
        }
    }
}

#[test]
fn nothing_leaves_before_its_writes_are_durable() {
    let mut ring = Loopback::ring(&["A", "B", "C"], 3);
    let now = ring.clock();
    let key = dynamo_playground::base::blob::Key::new(b"k");
    ring.put(0, "k", "v");
    let host = ring.host(0);
    let is_own = host.view().store().records().any(|(held, _)| *held == key);
    assert!(is_own, "with three nodes and N 3 it coordinates by itself");
    assert!(host.take_ready().frames.is_empty(), "no copy is sent before the own one is durable");
    let append = host.next_append().expect("the write goes to the journal");
    assert!(host.take_ready().frames.is_empty());
    host.receive(now, &[]);
    host.durable(append.batch);
    assert_eq!(host.take_ready().frames.len(), 2);
}

#[test]
fn a_journal_that_has_grown_is_written_anew_and_says_the_same() {
    let mut ring = Loopback::ring(&["A", "B"], 4);
    let value = "x".repeat(40_000);
    let mut context = Default::default();
    for n in 0..120 {
        let request = ring.put_on(0, "k", &format!("{n}{value}"), context);
        ring.run(30);
        context = match ring.reply(0, request) {
            Some(Reply::Put { context, .. }) => context.clock.clone(),
            other => panic!("put {n} was answered {other:?}"),
        };
    }
    let size = ring.journal(0).len();
    assert!(size < 3 << 20, "120 puts of 40 kB to one key stay small: {size}");
    ring.kill(0);
    ring.open(0);
    let values = ring.values(0, "k").expect("a get is answered");
    assert_eq!(values, [format!("119{value}")]);
}

#[test]
fn a_journal_stays_small_however_often_its_node_starts() {
    let alone = start_with("demo", "A", Founding::Found, r#"{ "n": 1, "r": 1, "w": 1 }"#);
    let mut ring = Loopback::of(vec![(alone, Vec::new())], 11);
    let value = "x".repeat(20_000);
    for n in 0..40 {
        for key in 0..10 {
            let context = ring.context(0, &format!("key-{key}"));
            ring.put_on(0, &format!("key-{key}"), &format!("{n}{value}"), context);
        }
        ring.run(200);
        ring.kill(0);
        ring.open(0);
    }
    ring.run(200);
    let size = ring.journal(0).len();
    assert!(size < 2 << 20, "40 starts with ten puts of 20 kB to ten keys each: {size}");
    for key in 0..10 {
        assert_eq!(ring.values(0, &format!("key-{key}")), Some(vec![format!("39{value}")]));
    }
}

#[test]
fn a_node_that_keeps_as_much_as_it_may_says_so_goes_on_to_serve_and_takes_deletes() {
    let mut alone = start_with("demo", "A", Founding::Found, r#"{ "n": 1, "r": 1, "w": 1 }"#);
    alone.kept_bytes_max = 1 << 20;
    let mut ring = Loopback::of(vec![(alone, Vec::new())], 12);
    let value = "x".repeat(100_000);
    let key = |n| format!("key-{n}");
    let put = |ring: &mut Loopback, n| {
        let request = ring.put(0, &key(n), &value);
        ring.run(50);
        ring.reply(0, request).cloned()
    };
    let taken = (0..20).take_while(|&n| is_accepted(put(&mut ring, n).as_ref())).count();
    assert_eq!(taken, 11, "1 MiB, and the put that goes over it");
    let Some(Reply::Failed(failure)) = put(&mut ring, 20) else { panic!("it is full") };
    assert_eq!((failure.reason, failure.is_definite()), (FailureReason::DiskFull, true));
    ring.kill(0);
    ring.open(0);
    for n in 0..taken {
        assert_eq!(ring.values(0, &key(n)).as_deref(), Some(&[value.clone()][..]));
    }
    let seen = ring.context(0, &key(0));
    let delete = ring.delete(0, &key(0), seen);
    ring.run(50);
    assert!(is_accepted(ring.reply(0, delete)), "a delete makes room");
    assert!(is_accepted(put(&mut ring, 20).as_ref()), "and there it is");
}

#[test]
fn a_node_whose_disk_is_full_refuses_puts_until_there_is_room_and_goes_on_to_serve() {
    let alone = start_with("demo", "A", Founding::Found, r#"{ "n": 1, "r": 1, "w": 1 }"#);
    let mut ring = Loopback::of(vec![(alone, Vec::new())], 14);
    let put = |ring: &mut Loopback, key| {
        let request = ring.put(0, key, "milk");
        ring.run(50);
        ring.reply(0, request).cloned()
    };
    assert!(is_accepted(put(&mut ring, "one").as_ref()));
    ring.host(0).disk(true);
    let Some(Reply::Failed(failure)) = put(&mut ring, "two") else { panic!("it is full") };
    assert_eq!((failure.reason, failure.is_definite()), (FailureReason::DiskFull, true));
    assert_eq!(ring.values(0, "one"), Some(vec!["milk".into()]));
    let seen = ring.context(0, "one");
    let delete = ring.delete(0, "one", seen);
    ring.run(50);
    assert!(is_accepted(ring.reply(0, delete)));
    ring.host(0).disk(false);
    assert!(is_accepted(put(&mut ring, "two").as_ref()));
}

#[test]
fn a_key_of_256_siblings_asks_its_clients_to_read_first_and_takes_what_has() {
    let mut ring = Loopback::ring(&["A", "B", "C", "D"], 13);
    for n in 0..256 {
        let request = ring.put(n % 4, "k", &format!("{n}"));
        ring.run(40);
        assert!(is_accepted(ring.reply(n % 4, request)), "{n}");
    }
    for at in 0..4 {
        let request = ring.put(at, "k", "one too many");
        ring.run(100);
        let Some(Reply::Failed(failure)) = ring.reply(at, request) else { panic!("through {at}") };
        let reason = FailureReason::TooManySiblings;
        assert_eq!((failure.reason, failure.is_definite()), (reason, true));
    }
    assert_eq!(ring.values(0, "k").map(|all| all.len()), Some(256));
    let seen = ring.context(3, "k");
    let request = ring.put_on(3, "k", "all in one", seen);
    ring.run(100);
    assert!(is_accepted(ring.reply(3, request)));
    assert_eq!(ring.values(1, "k"), Some(vec!["all in one".into()]));
}

#[test]
fn a_hello_of_another_ring_or_with_other_settings_is_refused() {
    let mut ring = Loopback::ring(&["A"], 5);
    let now = ring.clock();
    let hello = |change: &dyn Fn(&mut Start)| {
        let mut stranger = start("Z", Founding::Wait);
        change(&mut stranger);
        let host = Host::open(stranger, &[], now, 9).expect("it opens");
        host.hello().encode()
    };
    let other = Secret::new([0xff; 16]);
    let good = hello(&|_| {});
    assert!(ring.host(0).greet(&good).is_ok());
    let stranger = hello(&|start| start.secret = other);
    assert_eq!(ring.host(0).greet(&stranger).unwrap_err(), Refused::OtherRing);
    let differing = hello(&|start| start.partitioning = Partitioning::Equal { partitions: 256 });
    assert_eq!(ring.host(0).greet(&differing).unwrap_err(), Refused::OtherSettings);
    assert_eq!(ring.host(0).greet(&good[..7]).unwrap_err(), Refused::NotAHello);
    let own = hello(&|stranger| *stranger = start("A", Founding::Wait));
    assert_eq!(ring.host(0).greet(&own).unwrap_err(), Refused::Oneself);
    assert_eq!(ring.host(0).counts().unwelcome, 4);
}

#[test]
fn mangled_alien_and_strangers_frames_are_dropped_and_counted_and_the_node_lives() {
    let mut ring = Loopback::ring(&["A", "B"], 6);
    let now = ring.clock();
    let before = ring.host(0).counts();
    ring.host(0).receive(now, b"GET / HTTP/1.1");
    ring.host(0).receive(now, &[0xff; 4_000]);
    assert_eq!(ring.host(0).counts().mangled, before.mangled + 2);
    let put = ring.put(1, "k", "v");
    ring.run(300);
    assert!(is_accepted(ring.reply(1, put)));
}

#[test]
fn a_journal_of_another_ring_is_refused_and_left_alone() {
    let mut ring = Loopback::ring(&["A"], 7);
    let bytes = ring.journal(0).clone();
    let refused = Host::open(start("B", Founding::Wait), &bytes, ring.clock(), 1).unwrap_err();
    assert_eq!(refused, BadStart::Journal(journal::BadJournal::Alien));
}

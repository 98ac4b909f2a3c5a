use super::*;
use crate::wire::FORMAT_VERSION;
use HandshakeError::{Malformed, OlderRelease, OtherNode, WrongProof};
#[cfg(target_arch = "wasm32")]
use wasm_bindgen_test::wasm_bindgen_test as test;

const CALLER_HELLO: &[u8] = b"caller hello";
const SERVER_HELLO: &[u8] = b"server hello";

fn secret() -> Secret {
    Secret::from_hex("a0a1a2a3a4a5a6a7a8a9aaabacadaeaf").unwrap()
}

fn caller(nonce: u8, dialled: &str) -> Handshake {
    Handshake::dial(secret(), [nonce; 16], CALLER_HELLO, dialled).unwrap()
}

fn server(nonce: u8, name: &str) -> Handshake {
    Handshake::listen(secret(), [nonce; 16], name).unwrap()
}

/// Runs a handshake, in which `tamper` may change each message, given its index. Returns the
/// messages as they were sent, or the index of the one that was refused, and why.
fn run(
    caller: Handshake,
    server: Handshake,
    mut tamper: impl FnMut(usize, &mut Vec<u8>),
) -> Result<Vec<Vec<u8>>, (usize, HandshakeError)> {
    let mut sent = vec![caller.opening().to_vec()];
    let mut ends = [server, caller];
    for index in 0..5 {
        let receiver = &mut ends[index % 2];
        assert!(!receiver.is_complete());
        let mut message = sent[index].clone();
        tamper(index, &mut message);
        let reply = receiver.receive(&message).map_err(|error| (index, error))?;
        let expected = [None, None, Some(CALLER_HELLO), Some(SERVER_HELLO), None][index];
        assert_eq!(receiver.proved_hello(), expected);
        sent.extend(reply);
        sent.extend(receiver.accept_hello(SERVER_HELLO).ok());
    }
    assert!(ends.iter().all(Handshake::is_complete));
    Ok(sent)
}

fn recorded() -> Vec<Vec<u8>> {
    run(caller(1, "B"), server(2, "B"), |_, _| {}).unwrap()
}

/// Python's `hmac` computed these from the description in the manual.
#[test]
fn the_proofs_are_those_of_another_implementation() {
    let expected = [
        "7abd1fe895cf80d13c678a0ba84804f5fa2f5815216e2fd8f990dfe2abcc03bb",
        "6d070329db3656266887b0f315f80a3877b96d458939221597fff10a6fe0200d",
        "e69958c346d43ba1c1f0d52eb06652a81f231f30fe74fe30bec3adb3ea86471d",
    ];
    let hex = |proof: &Vec<u8>| proof[1..33].iter().map(|byte| format!("{byte:02x}")).collect();
    assert_eq!(recorded()[2..].iter().map(hex).collect::<Vec<String>>(), expected);
}

#[test]
fn a_caller_that_knows_no_name_connects_to_any_member() {
    assert!(run(caller(1, ""), server(2, &"n".repeat(16)), |_, _| {}).is_ok());
}

#[test]
fn a_server_refuses_another_secret_before_it_sends_a_proof_or_a_hello() {
    let stranger = Handshake::dial(Secret::new([0; 16]), [1; 16], CALLER_HELLO, "B").unwrap();
    assert_eq!(run(stranger, server(2, "B"), |_, _| {}), Err((2, WrongProof)));
}

#[test]
fn any_changed_bit_or_length_fails_the_handshake() {
    for (changed, message) in recorded().iter().enumerate() {
        let fails = |change: &dyn Fn(&mut Vec<u8>)| {
            let tamper = |index, message: &mut Vec<u8>| {
                if index == changed {
                    change(message);
                }
            };
            run(caller(1, "B"), server(2, "B"), tamper).is_err()
        };
        for bit in 0..message.len() * 8 {
            assert!(fails(&|message| message[bit / 8] ^= 1 << (bit % 8)), "{changed}: {bit}");
        }
        for length in (0..message.len()).chain([message.len() + 1, 1 << 16]) {
            assert!(fails(&|message| message.resize(length, 0)), "{changed}: {length} bytes");
        }
    }
}

#[test]
fn a_replayed_proof_fails_at_either_end() {
    let old = recorded();
    let replay = |index: usize, message: &mut Vec<u8>| message.clone_from(&old[index]);
    assert_eq!(run(caller(1, "B"), server(3, "B"), replay), Err((2, WrongProof)));
    assert_eq!(run(caller(3, "B"), server(2, "B"), replay), Err((3, WrongProof)));
}

#[test]
fn a_reflected_proof_fails_even_if_the_servers_hello_is_empty() {
    let old = recorded();
    let mut dialler = caller(1, "B");
    let entry = dialler.receive(&old[1]).unwrap().unwrap();
    assert_eq!(dialler.receive(&entry), Err(WrongProof));

    let mut listener = server(2, "B");
    listener.receive(&old[0]).unwrap();
    listener.receive(&old[2]).unwrap();
    let own = listener.accept_hello(&[]).unwrap();
    assert_eq!(listener.receive(&own), Err(WrongProof));
}

#[test]
fn a_handshake_that_is_passed_on_to_another_member_fails() {
    let other = OtherNode { dialled: "B".into(), found: "C".into() };
    assert_eq!(run(caller(1, "B"), server(2, "C"), |_, _| {}), Err((1, other)));
    // Each end is shown the name that it expects.
    let rename = |index, message: &mut Vec<u8>| match index {
        0 => message[CALLER_HELLO.len()] = b'C',
        1 => message[1] = b'B',
        _ => {}
    };
    assert_eq!(run(caller(1, "B"), server(2, "C"), rename), Err((2, WrongProof)));
}

#[test]
fn a_wrong_proof_gets_no_second_attempt() {
    let old = recorded();
    let mut listener = server(2, "B");
    listener.receive(&old[0]).unwrap();
    assert_eq!(listener.receive(&old[4]), Err(WrongProof));
    assert_eq!(listener.receive(&old[2]), Err(Malformed));
    assert_eq!(listener.accept_hello(SERVER_HELLO), Err(Malformed));
}

#[test]
fn only_the_hellos_of_older_releases_are_refused_as_such() {
    let opening = |start: &[u8]| server(2, "B").receive(&[start, &[0; 40]].concat()).err();
    let node = |version: u16| opening(&[&MAGIC[..], &version.to_be_bytes()].concat());
    for version in 1..8 {
        assert_eq!(node(version), Some(OlderRelease));
    }
    assert_eq!([node(FORMAT_VERSION), node(FORMAT_VERSION + 1)], [None, None]);
    assert_eq!([opening(&[3, 1]), opening(&[3, 2])], [Some(OlderRelease), None]);
}

#[test]
fn an_opening_needs_a_hello_of_limited_size_and_a_valid_name() {
    let is_read = |length| server(2, "B").receive(&vec![0; length + SUFFIX_BYTES]).is_ok();
    let lengths = [0, 1, HELLO_BYTES_MAX, HELLO_BYTES_MAX + 1];
    assert_eq!(lengths.map(is_read), [false, true, true, false]);
    for name in ["a b", &"n".repeat(17)] {
        assert_eq!(Handshake::dial(secret(), [0; 16], CALLER_HELLO, name).err(), Some(Malformed));
    }
}

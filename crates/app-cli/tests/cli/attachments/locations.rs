//! A location is taken out, or leaves with the user's consent.

use super::*;

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_video_sound_and_undecoded_pictures_lose_their_location() {
    let mika = in_lobby("mika");
    let _node = Node::Running.start(&mika);
    let mut huge = located("located.jpg");
    let frame = huge.windows(4).position(|it| it == b"\xff\xc0\0\x11");
    let sides = [6_936_u16, 9_248].map(u16::to_be_bytes);
    huge[frame.expect("a frame") + 5..][..4].copy_from_slice(sides.as_flattened());
    // 139 degrees, as a fraction and as a number with a fixed point.
    let exif = &b"\0\0\0\x8b\0\0\0\x01"[..];
    let loci = &b"\0\x8b\0\0\0\x23"[..];
    for (name, bytes, place) in [
        ("xavc.mp4", located("xavc.mp4"), loci),
        ("tone.m4a", located("tone.m4a"), loci),
        ("phone.heic", located("located.heic"), exif),
        ("card.avif", located("card.avif"), exif),
        ("64mp.jpg", huge, exif),
    ] {
        let tells_place = |bytes: &[u8]| bytes.windows(place.len()).any(|it| it == place);
        let original = give(&mika, name, bytes);
        let said = says(&mika, &format!("post lobby --attach {name}"));
        let remark = ["is sent without its location"];
        said.check(0, &remark[..usize::from(place == exif)]);
        let sent = printed(&mika, "file get lobby last -o -");
        assert_eq!(sent.len(), original.len(), "{name}");
        assert!(tells_place(&original) && !tells_place(&sent), "{name}");
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_a_location_that_would_stay_needs_consent() {
    let mika = in_lobby("mika");
    let _node = Node::Running.start(&mika);
    for (name, option, hint) in [
        ("film.mkv", "", "cannot remove the location"),
        ("film.webm", "", "cannot remove the location"),
        ("card.jxl", "", "cannot remove the location"),
        ("card.tiff", "", "cannot remove the location"),
        ("film.mov", " --original", "leave out --original"),
        ("located.heic", " --original", "leave out --original"),
    ] {
        let original = give(&mika, name, located(name));
        let line = format!("post lobby --attach {name}{option}");
        says(&mika, &line).check(9, &["records where it was taken", hint]);
        json(&mika, &format!("{line} --with-location"));
        assert!(
            printed(&mika, "file get lobby last -o -") == original,
            "{name}"
        );
    }
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_the_name_of_a_picture_loses_its_time_unless_it_is_the_original() {
    let mika = in_lobby("mika");
    let _node = Node::Running.start(&mika);
    let name = "PXL_20260704_101530123.png";
    give(&mika, name, picture(false));
    let files = &json(
        &mika,
        &format!("post lobby --attach {name} --attach {name} --original"),
    )["files"];
    let hash = &files[0]["id"].as_str().expect("an id")[..6];
    assert_eq!(files[0]["name"], format!("PXL_{hash}.png"));
    assert_eq!(files[1]["name"], name);
}

#[test]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_an_entry_keeps_its_location_only_with_consent() {
    let mika = in_lobby("mika");
    let _node = Node::Running.start(&mika);
    let small = give(&mika, "small.mp4", located("xavc.mp4"));
    let large = give(
        &mika,
        "large.mkv",
        [located("film.mkv"), vec![0; 70_000]].concat(),
    );
    #[cfg(unix)]
    for (answer, code, has_entry) in [("n\r", 9, false), ("y\r", 0, true)] {
        let mut terminal =
            Terminal::start(&mut command(&mika, "kv put lobby asked --file small.mp4"));
        terminal.wait_for("Send it with the location? [y/N] ");
        terminal.press(answer);
        assert_eq!(terminal.end(), Some(code));
        assert_eq!(
            says(&mika, "kv get lobby asked --json").code == Some(0),
            has_entry
        );
    }
    for (name, original) in [("small.mp4", small), ("large.mkv", large)] {
        let line = format!("kv put lobby film --file {name} --wait 0");
        let refusal = ["records where it was taken", "add --with-location"];
        says(&mika, &line).check(9, &refusal);
        let mut piped = command(&mika, "kv put lobby film -");
        let input = std::fs::File::open(mika.beside(name)).expect("opened");
        let ended = piped.stdin(input).output().expect("it runs");
        assert_eq!(ended.status.code(), Some(9), "{ended:?}");
        says(&mika, "kv get lobby film").check(8, &[]);
        json(&mika, &format!("{line} --with-location"));
        assert!(printed(&mika, "kv get lobby film") == original, "{name}");
        json(&mika, "kv delete lobby film --wait 0");
    }
    give(&mika, "empty", Vec::new());
    let said = says(&mika, "kv put lobby nothing --file empty");
    assert_eq!((said.code, said.err.contains("location")), (Some(0), false));
}

#[test]
#[cfg(unix)]
#[ignore = "starts the program: cargo xtask test slow"]
fn slow_an_entry_keeps_no_location_that_the_node_could_not_look_for() {
    // The first node cannot open the user's files, and the second cannot search any file.
    for (from, to) in [("given.", "absent."), ("file.inspect", "file.unknown")] {
        let mika = in_lobby("mika");
        let _node = Node::Running.start(&mika);
        crate::rewriting::rewrite_requests(&mika, from, to);
        give(&mika, "given.mp4", located("xavc.mp4"));
        let said = says(&mika, "kv put lobby film --file given.mp4 --wait 0");
        assert_ne!(said.code, Some(0), "{said:?}");
        says(&mika, "kv get lobby film").check(8, &[]);
        give(&mika, "given.txt", b"8080".to_vec());
        json(&mika, "kv put lobby port --file given.txt --wait 0");
    }
}

//! The room rules at their size limits.

use super::*;

#[test]
fn a_room_takes_500_members_and_no_more() {
    let (mut room, _) = build_room(1, 0);
    for n in 0.. {
        let add = RoomCommand::AddMember { person: id(10_000 + n), part: MemberRole::Observer };
        match decide(&room, Some(id(0)), &add) {
            Ok(new_events) => drop(apply_events(&mut room, Some(id(0)), new_events)),
            Err(refusal) => {
                assert_eq!(refusal.code, RefusalCode::RoomFull);
                break;
            }
        }
    }
    assert_eq!(room.members.len(), 500, "section 3: members_max");
}

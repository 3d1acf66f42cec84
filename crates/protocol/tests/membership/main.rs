//! A private topic as its members act in it: many of them on one virtual clock.

mod calls;
mod comeback;
mod coming;
mod crashes;
mod crowd;
mod dismissal;
mod ended;
mod floods;
mod halves;
mod hearing;
mod kept;
mod keys;
mod leaving;
mod limits;
mod mail;
mod new_key;
mod removing;
mod restoring;
mod returning;
mod rotating;
mod waiting;
mod world;

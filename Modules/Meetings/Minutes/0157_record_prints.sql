-- A page that was drawn from a record's photo or scan. It goes with its original, whichever release removes that.
alter table media add column print_of ctext references media (id) on delete cascade;
create index media_print_of on media (print_of) where print_of is not null;

-- draw_at is when the file is due to be drawn, and null once that is over. pages is null until the first result.
alter table minutes_photo add column draw_at bigint default 0;
alter table minutes_photo add column attempts bigint not null default 0;
alter table minutes_photo add column pages bigint;
alter table minutes_photo add column fault ctext;
create index minutes_photo_due on minutes_photo (draw_at, media) where draw_at is not null;

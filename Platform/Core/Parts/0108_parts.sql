-- The optional parts that are switched off. A hub that was upgraded has no row, and so keeps everything on.
create table part_off (
    part ctext not null primary key
);

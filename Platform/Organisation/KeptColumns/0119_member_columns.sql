-- Further columns of a roster that the office chose to keep, as plain text. place orders a member's columns.
create table member_column (
    member ctext not null references member (id),
    heading ctext not null,
    text ctext not null,
    place bigint not null,
    primary key (member, heading)
);

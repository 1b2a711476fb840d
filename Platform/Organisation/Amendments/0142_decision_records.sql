-- The second officer, where the decision needed one.
alter table amendment add column confirmed_by ctext;
-- The later record that took this one back.
alter table amendment add column taken_back_by ctext;

-- Who is told of a decision that is not about them, such as the people of a class.
create table amendment_notice (
    member ctext not null,
    amendment ctext not null,
    at bigint not null,
    primary key (member, amendment)
);

create index roster_change_branch on roster_change (wanted) where kind = 'Place' and reason <> '';

-- Who has been let into a consultation or a case by name. A sign-in code issued after `at` suspends it.
create table thread_reader (
    thread ctext not null,
    member ctext not null,
    at bigint not null,
    primary key (thread, member)
);
create index thread_reader_member on thread_reader (member);

-- Everybody keeps what they read so far.
insert into thread_reader (thread, member, at)
select t.thread, t.member, coalesce((select max(r.at) from dues_request r where r.member = t.member and r.kind = 'Identity'), 0)
from (
    select q.id as thread, o.member from consultation q join office o on o.node = q.node and o.ended_at is null
    where o.role not in ('Finance', 'Operations', 'Publicist', 'Instructor')
    union select id, member from consultation
    union select c.id, o.member from case_file c join office o on o.node in (c.node, c.above) and o.ended_at is null
    where o.role not in ('Finance', 'Operations', 'Publicist', 'Instructor')
    union select file, member from case_party where member is not null and role <> 'Barred') t;

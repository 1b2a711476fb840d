-- An approval from outside Hub, and why an approval came after three months.
alter table admission add column decided_on ctext;
alter table admission add column reference ctext;
alter table admission add column late_reason ctext;

-- The member's two dates before a step, for taking it back.
alter table development_step add column was_joined ctext;
alter table development_step add column was_confirmed ctext;
update development_step set was_joined = (select joined_on from member where id = development_step.member),
    was_confirmed = (select confirmed_on from member where id = development_step.member);

-- Whether a 党委 may approve admissions, as its own officers have said. One that has approved before may.
create table admission_authority (
    node ctext not null primary key,
    approves bigint not null
);
insert into admission_authority (node, approves)
select distinct g.node, 1 from admission a join gathering g on g.id = a.decided_in;

-- Admissions and conversions left these dates empty.
update member set joined_on = (select max(s.day) from development_step s where s.member = member.id and s.step = 'Admitted')
where joined_on is null and category in ('Probationary', 'Full', 'Disciplined')
    and id in (select s.member from development_step s where s.step = 'Admitted');
update member set confirmed_on = (select d.full_since from development d where d.member = member.id)
where confirmed_on is null and category in ('Full', 'Disciplined')
    and id in (select d.member from development d where d.full_since is not null);

create table rights_change (
    id integer primary key autoincrement,
    subject ctext not null,
    noticed_at bigint
);

create trigger rights_member_update after update of category, relation, node on member
when old.category is not new.category or old.relation is not new.relation or old.node is not new.node
begin
    insert into rights_change (subject) values (old.id);
end;

create trigger rights_member_delete after delete on member
begin
    insert into rights_change (subject) values (old.id);
end;

create trigger rights_office_insert after insert on office
begin
    insert into rights_change (subject)
    select new.member union select member from office where node = new.node and ended_at is null;
end;

create trigger rights_office_update after update on office
begin
    insert into rights_change (subject)
    select old.member union select member from office where node = old.node and ended_at is null;
end;

create trigger rights_office_delete after delete on office
begin
    insert into rights_change (subject)
    select old.member union select member from office where node = old.node and ended_at is null;
end;

create trigger rights_membership_insert after insert on membership
when new.kind <> 'Home'
begin
    insert into rights_change (subject) values (new.member);
end;

create trigger rights_membership_update after update of until, node, kind on membership
when old.until is not new.until or old.node is not new.node or old.kind is not new.kind
begin
    insert into rights_change (subject) values (old.member);
end;

create trigger rights_membership_delete after delete on membership
when old.until is null
begin
    insert into rights_change (subject) values (old.member);
end;

create trigger rights_signature_insert after insert on signature
begin
    insert into rights_change (subject) values (new.member);
end;

create trigger rights_node_update after update of path, sector_parent, dissolved_at on node
when old.path is not new.path or old.sector_parent is not new.sector_parent or old.dissolved_at is not new.dissolved_at
begin
    insert into rights_change (subject) values ('');
end;

create trigger rights_virtual_branch_update after update of state, member_summons on virtual_branch
when old.state is not new.state or old.member_summons is not new.member_summons
begin
    insert into rights_change (subject) values ('');
end;

create trigger rights_grid_centre_insert after insert on grid_centre
begin
    insert into rights_change (subject) values ('');
end;

create trigger rights_grid_centre_update after update on grid_centre
begin
    insert into rights_change (subject) values ('');
end;

create trigger rights_grid_centre_delete after delete on grid_centre
begin
    insert into rights_change (subject) values ('');
end;

create trigger rights_signed_text_insert after insert on signed_text
begin
    insert into rights_change (subject) values ('');
end;

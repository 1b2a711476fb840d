create table rights_change (
    id bigint generated always as identity primary key,
    subject ctext not null,
    noticed_at bigint
);

-- Its argument is the column that names the member. Without one, anybody may be concerned.
create function rights_changed() returns trigger language plpgsql as $changed$
begin
    insert into rights_change (subject) values (coalesce(coalesce(to_jsonb(old), to_jsonb(new)) ->> tg_argv[0], ''));
    return null;
end $changed$;

-- Who stands in for the secretary depends on the node's other offices.
create function office_changed() returns trigger language plpgsql as $changed$
begin
    insert into rights_change (subject)
    select coalesce(old.member, new.member)
    union select member from office where node = coalesce(new.node, old.node) and ended_at is null;
    return null;
end $changed$;

create trigger rights_member_update after update of category, relation, node on member for each row
when ((old.category, old.relation, old.node) is distinct from (new.category, new.relation, new.node))
execute function rights_changed('id');

create trigger rights_member_delete after delete on member for each row
execute function rights_changed('id');

create trigger rights_office_insert after insert on office for each row
execute function office_changed();

create trigger rights_office_update after update on office for each row
execute function office_changed();

create trigger rights_office_delete after delete on office for each row
execute function office_changed();

create trigger rights_membership_insert after insert on membership for each row
when (new.kind <> 'Home')
execute function rights_changed('member');

create trigger rights_membership_update after update of until, node, kind on membership for each row
when ((old.until, old.node, old.kind) is distinct from (new.until, new.node, new.kind))
execute function rights_changed('member');

create trigger rights_membership_delete after delete on membership for each row
when (old.until is null)
execute function rights_changed('member');

create trigger rights_signature_insert after insert on signature for each row
execute function rights_changed('member');

create trigger rights_node_update after update of path, sector_parent, dissolved_at on node for each row
when ((old.path, old.sector_parent, old.dissolved_at) is distinct from (new.path, new.sector_parent, new.dissolved_at))
execute function rights_changed();

create trigger rights_virtual_branch_update after update of state, member_summons on virtual_branch for each row
when ((old.state, old.member_summons) is distinct from (new.state, new.member_summons))
execute function rights_changed();

create trigger rights_grid_centre_insert after insert on grid_centre for each row
execute function rights_changed();

create trigger rights_grid_centre_update after update on grid_centre for each row
execute function rights_changed();

create trigger rights_grid_centre_delete after delete on grid_centre for each row
execute function rights_changed();

create trigger rights_signed_text_insert after insert on signed_text for each row
execute function rights_changed();

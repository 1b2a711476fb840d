-- An organisation that was founded for an enterprise is its own, also after the cover was changed and changed back.
update enterprise_change set cover = 'Own'
where cover is null and cause = 'covered' and exists (
    select 1 from organisation_change o join node n on n.id = o.subject
    where o.subject = enterprise_change.node and o.kind = 'Node' and o.cause = 'founded'
        and o.source = enterprise_change.enterprise and n.kind in ('Branch', 'GeneralBranch', 'Committee'));

update enterprise set cover = 'Own'
where cover = 'Regional'
    and exists (select 1 from enterprise_change c
        where c.enterprise = enterprise.id and c.node = enterprise.node and c.cause = 'covered' and c.cover = 'Own')
    and not exists (select 1 from enterprise other
        where other.node = enterprise.node and other.state = 'Active' and other.cover = 'Own');

-- So is a branch that bears the whole name, without its legal form, of the only enterprise that it covers.
update enterprise set cover = 'Own'
where cover = 'Regional' and state = 'Active'
    and id in (
        select e.id from node n join (
            select id, node,
                replace(replace(replace(replace(name, '股份有限公司', ''), '有限责任公司', ''), '有限公司', ''), '公司', '') as name
            from enterprise) e on e.node = n.id
        where n.kind = 'Branch' and length(e.name) > 1 and replace(n.name, e.name, '') <> n.name)
    and not exists (select 1 from enterprise other
        where other.node = enterprise.node and other.state = 'Active' and other.id <> enterprise.id);

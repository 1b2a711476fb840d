using Platform.Storage.Queries;

namespace Modules.Supervision;

/// <summary>
/// Changes to a secretary's contract are filed before they take effect, and the level above acknowledges or objects.
/// </summary>
[PartOf(OptionalPart.Enterprises)]
internal sealed class ContractService(
    CommandRunner commands,
    HubDatabase database,
    ContactService contacts,
    ContactPolicies policies,
    Parties parties,
    Amendments amendments,
    WorkingDays workingDays
) : IFeature, IWorklistSource, INodeEnds, IWorklistDeadlines
{
    /// <summary>Unanswered filings of one sender.</summary>
    private const int MaxOpen = 5;

    /// <summary>Every name gets the same answer, so an employer cannot find out who holds a post.</summary>
    public Task<Refusal?> File(FileContract request) =>
        contacts.Run(request, request.RequestId, "file-contract", async (contact, now) =>
        {
            if (Texts.Optional(() => request.Name) is not { } named)
            {
                return ContactRefusals.Name;
            }

            var (member, node, path) = await Secretary(contact, named, now)
                ?? (await Employee(contact, named), contact.Node, contact.Path);
            var filed = await File(request.Change, member, node, path, contact.Id, named, now);
            return member is null ? filed : Parties.Call(member, node, now).Then(filed);
        });

    public Task<Refusal?> File(Actor actor, FileOwnContract request) =>
        commands.Run(actor.Member, request.RequestId, "file-contract", async now =>
            OwnPost(actor) is { } post
                ? await File(request.Change, actor.Member, post.Node, post.Path, null, "", now)
                : ContractRefusals.Secretary
        );

    public Task<Refusal?> Answer(Actor actor, string id, AnswerContract request) =>
        commands.Run(actor.Member, request.RequestId, $"answer-contract {id} {request.Objects}", async now =>
            await Read($"f.id = {id}") is not [var it] || !Sees(actor, it) ? CommonRefusals.NotFound
            : ApprovalOf(it).Check(actor) is { } refusal ? refusal
            : it.State != ContractState.Open ? ContractRefusals.Answered
            : Texts.Read(() => request.Text, required: request.Objects) is not { } text ? ContractRefusals.Answer
            : Parties
                .Notify([actor.Member, .. await parties.Above(it.Path, it.Member, now)], id)
                .Then(it.Member is null ? new Changes() : Parties.Call(it.Member, id, now))
                .Audit(request.Objects ? ContractActions.Objection : ContractActions.Acknowledge, it.Node, id)
                .Must(
                    $"""
                    update contract_filing set state = {(
                        request.Objects ? ContractState.Objected : ContractState.Acknowledged
                    )}, answer = {text}, answered_by = {actor.Member}, answered_at = {now}
                    where id = {id} and state = 'Open'
                    """
                )
        );

    /// <summary>The filing waits for an answer again, by its first deadline, and holds the post again.</summary>
    public Task<Refusal?> Reopen(Actor actor, string id, TakeStepBack request) =>
        commands.Run(actor.Member, request.RequestId, $"reopen-contract {id}", async now =>
        {
            if (await Read($"f.id = {id}") is not [var it] || !Sees(actor, it))
            {
                return CommonRefusals.NotFound;
            }

            Sql ended = $"""
                select count(*) from office where member = {it.Member ?? ""} and node = {it.Node} and role = 'Secretary'
                    and ended_at >= {it.AnsweredAt ?? now}
                """;
            var note = new DecisionRecord(AmendmentKind.ContractAnswer, id)
            {
                Was = it.Answer,
                Word = $"{it.State}",
                Members = it.Member is { } member ? [member] : [],
            };
            return ApprovalOf(it).Check(actor) is { } refusal ? refusal
                : it.State == ContractState.Open ? AmendmentRefusals.Nothing
                : await database.First<long>(ended) > 0 ? ContractRefusals.PostEnded
                : Parties
                    .Notify([actor.Member, it.Member, .. await parties.Above(it.Path, it.Member, now)], id)
                    .Audit(ContractActions.Reopen, it.Node, id)
                    .Must(
                        $"""
                        update contract_filing set state = 'Open', answer = '', answered_by = null, answered_at = null
                        where id = {id} and answered_at = {it.AnsweredAt} and ({ended}) = 0
                        """
                    )
                    .Then(note.By(actor, request.Reason, now));
        });

    private static Approval ApprovalOf(ContractRow filing) =>
        new(Flow.Contract, ContractRefusals.Own)
        {
            Concerned = [filing.Member],
            Officer = actor => Parties.IsAbove(actor, filing.Path) ? null : ContractRefusals.Own,
        };

    /// <summary>The lowest post in the tree as which the member may file.</summary>
    public static Office? OwnPost(Actor actor) =>
        actor
            .Offices.Where(static it => it.Role == Role.Secretary && !OutsideTree.IsOutside(it.Path))
            .MaxBy(static it => it.Path.Length);

    /// <summary>The reader's own, and those of the organisations below. What waits comes first.</summary>
    public async Task<ContractLine[]> GetAll(Actor actor, int skip, CancellationToken cancellation = default)
    {
        string[] own = [.. actor.Offices.Where(it => !Parties.IsAbove(actor, it.Path)).Select(static it => it.Node)];
        var rows = await Read(
            $"f.member = {actor.Member} or (({Parties.Kept(actor)}) and not (n.id in {own}))",
            Paging.Default,
            skip,
            cancellation
        );
        var amended = await amendments.OfEach(rows.Select(static it => it.Id));
        return
        [
            .. rows.Select(it => new ContractLine(
                it.Filing,
                it.Member,
                it.Secretary,
                it.NodeName,
                it.Enterprise,
                it.Contact,
                it.AnsweredBy,
                it.Member == actor.Member,
                it.State == ContractState.Open && ApprovalOf(it).Admits(actor)
            )
            {
                Amendments = [.. amended[it.Id]],
                MayReopen = it.State != ContractState.Open && ApprovalOf(it).Admits(actor),
            }),
        ];
    }

    /// <summary>What this person has filed for the enterprise, also with an earlier link.</summary>
    public async Task<ContractFiling[]> GetAll(EnterpriseContact contact, CancellationToken cancellation = default) =>
        [
            .. (
                await Read(
                    $"c.enterprise = {contact.Enterprise} and c.name = {contact.Name}",
                    Paging.Default,
                    0,
                    cancellation
                )
            ).Select(static it => it.Filing),
        ];

    async Task<IEnumerable<WorkItem>> IWorklistSource.GetWorkItems(
        Actor officer,
        DateTimeOffset now,
        CancellationToken cancellation
    ) =>
        (
            await parties.NearestFor(
                officer,
                await Read($"f.state = 'Open' and ({Parties.Kept(officer)})", int.MaxValue, 0, cancellation),
                static it => (it.Path, it.Member),
                now
            )
        ).Select(static it => new WorkItem(WorkItemKind.Contract, it.Id, it.NodeName, it.At, it.DueAt));

    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        changes.May($"update contract_filing set node = {into} where node = {node}");

    Task IWorklistDeadlines.Recount(WorkingDays calendar) =>
        new StoredDeadline($"contract_filing", $"due_at", $"at", $"state = 'Open'").Recount(
            database,
            calendar,
            async at => (await policies.At(at)).AnswerDays
        );

    private static bool Sees(Actor actor, ContractRow it) =>
        it.Member == actor.Member || Parties.IsAbove(actor, it.Path);

    private async Task<Changes> File(
        ContractChange? change,
        string? member,
        string node,
        string path,
        string? contact,
        string named,
        DateTimeOffset now
    )
    {
        var (id, today) = (Ids.New("cf-"), workingDays.Calendar.DateOf(now));
        if (
            change is not { Kind: { } kind, EffectiveOn: { } day }
            || !Enum.IsDefined(kind)
            || day < today.AddYears(-1)
            || day > today.AddYears(1)
            || Texts.Required(() => change.Text) is not { } text
        )
        {
            return ContractRefusals.Fields;
        }

        Sql sender = contact is null ? (Sql)$"member = {member} and contact is null" : $"contact = {contact}";
        Sql open = $"select count(*) from contract_filing where {sender} and state = 'Open'";
        Sql same = $"{open} and kind = {kind} and effective_on = {day} and named = {named}";
        return await database.First<long>(same) > 0 ? ContractRefusals.Filed
            : await database.First<long>(open) >= MaxOpen ? ContractRefusals.ContractsOpen
            : Parties
                .Notify([member, .. await parties.Above(path, member, now)], id)
                .Audit(ContractActions.File, node, id)
                .Must($"update node set name = name where id = {node} and ({same}) = 0 and ({open}) < {MaxOpen}")
                .Must(
                    $"""
                    insert into contract_filing (id, node, member, named, contact, kind, effective_on, text, at, late,
                        due_at, state)
                    values ({id}, {node}, {member}, {named}, {contact}, {kind}, {day}, {text}, {now},
                        {day <= today}, {workingDays.EndOf(now, (await policies.At(now)).AnswerDays)}, 'Open')
                    """
                );
    }

    /// <summary>
    /// A secretary whom the enterprise employs: one it has declared, or one of its own organisation. The secretary of an
    /// organisation that it shares counts too, unless another enterprise has declared them.
    /// </summary>
    private Task<(string? Member, string Node, string Path)?> Secretary(
        EnterpriseContact contact,
        string named,
        DateTimeOffset now
    ) =>
        database.First<(string?, string, string)?>(
            $"""
            with declared as (select member from enterprise_member where enterprise = {contact.Enterprise}
                and ended_at is null and member is not null),
            posts as (
                select o.member, o.node, o.role, o.ended_at, o.until from office o where o.member in (select member
                    from declared)
                union select o.member, o.node, o.role, o.ended_at, o.until from node n join office o on o.node = n.id
                    where {contact.Cover == UnitCover.Own} = 1 and n.path >= {contact.Path}
                    and n.path < {Paths.End(contact.Path)}
                union select o.member, o.node, o.role, o.ended_at, o.until from office o join node n on n.id = o.node
                    where n.id = {contact.Node} and n.kind in ('Branch', 'JointBranch') and not exists (
                        select 1 from enterprise e join enterprise_member d on d.enterprise = e.id where e.node = n.id
                            and e.state = 'Active' and d.ended_at is null and d.member = o.member))
            select p.member, p.node, n.path from posts p join member m on m.id = p.member join node n on n.id = p.node
            where p.role = 'Secretary' and p.ended_at is null and (p.until is null or p.until > {now})
                and substr(p.node, 1, 2) = 'b-' and ({named} = '' or m.name = {named})
            order by case when p.node = {contact.Node} then 0 else 1 end, n.path limit 1
            """
        );

    /// <summary>
    /// The member of this name whom the enterprise has declared or has in its own organisation. Of two namesakes,
    /// neither may read what is perhaps about the other.
    /// </summary>
    private async Task<string?> Employee(EnterpriseContact contact, string named) =>
        await database.Query<string>(
            $"""
            select m.id from enterprise_member d join member m on m.id = d.member
                where d.enterprise = {contact.Enterprise} and d.ended_at is null and m.name = {named}
            union select m.id from node n join member m on m.node = n.id
                where {contact.Cover == UnitCover.Own} = 1 and n.path >= {contact.Path}
                and n.path < {Paths.End(contact.Path)} and m.name = {named}
            limit 2
            """
        )
            is [var only]
            ? only
            : null;

    private Task<IReadOnlyList<ContractRow>> Read(
        Sql which,
        int count = 1,
        int skip = 0,
        CancellationToken cancellation = default
    ) =>
        database.Query<ContractRow>(
            $"""
            select f.id, f.named, f.kind, f.effective_on, f.text, f.at, f.late, f.due_at, f.state, f.answer,
                f.answered_at, f.member,
                case when {ContractHold.OfSecretary} then m.name end as secretary,
                n.id as node, n.name as node_name, n.path, e.name as enterprise, c.name as contact,
                    a.name as answered_by
            from contract_filing f join node n on n.id = f.node left join member m on m.id = f.member
                left join member a on a.id = f.answered_by
            left join enterprise_contact c on c.id = f.contact left join enterprise e on e.id = c.enterprise
            where {which}
            order by case when f.state = 'Open' then 0 else 1 end, f.at desc,
                f.id limit {count} offset {Math.Max(0, skip)}
            """,
            cancellation
        );
}

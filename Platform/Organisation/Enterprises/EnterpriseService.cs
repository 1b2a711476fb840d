using Microsoft.Extensions.Options;

namespace Platform.Organisation;

/// <summary>A new enterprise. The client chooses its id (<c>e-…</c>).</summary>
/// <param name="Node">The node that covers it.</param>
/// <param name="Cover">As in <see cref="CoverEnterprise"/>.</param>
public sealed record RegisterEnterprise(
    string? RequestId,
    string? Id,
    [Text(RosterPath.MaxName)] string? Name,
    [Text(EnterpriseService.MaxField)] string? Region,
    [Text(EnterpriseService.MaxField)] string? Industry,
    int? Staff,
    string? Node,
    UnitKind? Kind = null,
    bool? Large = null,
    UnitCover? Cover = null
);

/// <summary>Another name, place, industry or size. What was is kept in the history. A kind or a mark that is left out stays.</summary>
public sealed record AmendEnterprise(
    string? RequestId,
    [Text(RosterPath.MaxName)] string? Name,
    [Text(EnterpriseService.MaxField)] string? Region,
    [Text(EnterpriseService.MaxField)] string? Industry,
    int? Staff,
    UnitKind? Kind = null,
    bool? Large = null,
    FieldValues? Was = null
) : IEdit;

/// <summary>Another node covers it, or the same one in another way. A new organisation is founded with <see cref="FoundNode"/>.</summary>
/// <param name="Cover">Left out, it is what the node was to the enterprise before, or else follows from the node's kind and name.</param>
public sealed record CoverEnterprise(string? RequestId, string? Node, UnitCover? Cover = null);

/// <summary>Somebody of the enterprise is declared as a member of the Party or on the way to it.</summary>
/// <param name="Number">Registration number, if the person has one: the declaration is then linked to the member.</param>
public sealed record DeclareMember(
    string? RequestId,
    [Text(RosterPath.MaxName)] string? Name,
    Category? Category,
    [Optional] string? Number
);

/// <param name="Id">The declaration.</param>
/// <param name="OtherCause">It has nothing to do with a change of contract that waits for an answer.</param>
public sealed record WithdrawMember(string? RequestId, string? Id, [Optional] bool OtherCause);

/// <summary>The head of an enterprise without an organisation of its own gets a seat on the node that covers it: enters and speaks, never counts.</summary>
public sealed record GrantSeat(string? RequestId, string? Name, string? Number);

public sealed record EndSeat(string? RequestId);

/// <summary>The enterprise is closed or merged into another one. Nobody loses a membership by that.</summary>
/// <param name="Into">The enterprise that takes over its declared members; without it, it is closed.</param>
/// <param name="To">Where the members of its own organisation go, which then ends; without it the organisation stays as it is.</param>
public sealed record EndEnterprise(string? RequestId, [Optional] string? Into, [Optional] string? To);

/// <summary>
/// Changes of the registry of enterprises, by officers of the node that covers an enterprise, or above.
/// </summary>
public sealed class EnterpriseService(
    TreeService tree,
    TreeQueries nodes,
    EnterpriseRegistry registry,
    HubDatabase database,
    IOrganisationStore organisation,
    IOptions<UnitPolicy> policy,
    IOfficeGuard guard
) : IFeature
{
    private const int IdLength = 24;

    private static readonly string[] LegalForms = ["股份有限公司", "有限责任公司", "有限公司", "公司"];
    internal const int MaxField = 30;
    internal const int MaxStaff = 10_000_000;
    internal const int MaxDeclared = 500;

    public Task<OrganisationAnswer> Register(Actor actor, RegisterEnterprise request)
    {
        var fields = Fields.From(request.Name, request.Region, request.Industry, request.Staff) with
        {
            Kind = request.Kind,
            Large = request.Large,
        };
        return tree.Run(
            actor,
            request.RequestId,
            EnterpriseActions.Register,
            $"register {request.Id} {request.Node}{request.Cover} {fields}",
            async change =>
            {
                if (!RequestId.IsValid(request.Id))
                {
                    return CommonRefusals.Invalid;
                }

                if (await nodes.Seen(actor, request.Node) is not { } node)
                {
                    return CommonRefusals.NotFound;
                }

                var id = request.Id!;
                var cover = request.Cover ?? await UsualCover(id, fields.Name, node);
                var refusal = TreeRules.AuthorizeBelow(actor, node.Path)
                    ?? (
                        id.Length != IdLength || !id.StartsWith("e-", StringComparison.Ordinal)
                            ? EnterpriseRefusals.Id
                            : fields.Validate()
                    )
                    ?? (await registry.One(id) is not null ? CommonRefusals.Conflict : null)
                    ?? await CheckCover(id, node, cover)
                    ?? await CheckName(id, fields, node.Path);
                return refusal is not null
                    ? refusal
                    : TreeService
                        .Touch(node.Id)
                        .Must(
                            $"""
                            insert into enterprise (id, name, region, industry, staff, state, node, cover,
                                registered_at, kind, large)
                            values ({id}, {fields.Name}, {fields.Region}, {fields.Industry}, {fields.Staff},
                                'Active', {node.Id}, {cover}, {change.At},
                                {fields.Kind ?? UnitKind.Company}, {fields.Large ?? false})
                            """
                        )
                        .Must(Note(id, "registered", change))
                        .Answer(OrganisationAnswer.Text(id));
            }
        );
    }

    public Task<OrganisationAnswer> Amend(Actor actor, string id, AmendEnterprise request)
    {
        static Fields FieldsOf(AmendEnterprise it) =>
            Fields.From(it.Name, it.Region, it.Industry, it.Staff) with
            {
                Kind = it.Kind,
                Large = it.Large,
            };

        return Change(
            actor,
            id,
            request.RequestId,
            EnterpriseActions.Amend,
            $"amend {id} {FieldsOf(request)}",
            async (enterprise, change) =>
            {
                var stored = request with
                {
                    Name = enterprise.Name,
                    Region = enterprise.Region,
                    Industry = enterprise.Industry,
                    Staff = enterprise.Staff,
                    Kind = request.Kind is null ? null : enterprise.Kind,
                    Large = request.Large is null ? null : enterprise.Large,
                };
                var clash = Edits.Merge(request, stored, out var edit);
                var fields = FieldsOf(edit);
                var isRenamed = (fields.Name, fields.Region) != (enterprise.Name, enterprise.Region);
                var refusal = clash
                    ?? fields.Validate()
                    ?? (isRenamed ? await CheckName(id, fields, enterprise.NodePath) : null);
                return refusal is not null
                    ? refusal
                    : TreeService
                        .Touch(enterprise.Node)
                        .Must(Note(id, "amended", change))
                        .Must(
                            $"""
                            update enterprise set name = {fields.Name}, region = {fields.Region},
                                industry = {fields.Industry}, staff = {fields.Staff},
                                kind = {fields.Kind ?? enterprise.Kind}, large = {fields.Large ?? enterprise.Large}
                            where id = {id}
                            """
                        )
                        .Answer(OrganisationAnswer.Text(id));
            }
        );
    }

    public Task<OrganisationAnswer> Cover(Actor actor, string id, CoverEnterprise request) =>
        Change(
            actor,
            id,
            request.RequestId,
            EnterpriseActions.Cover,
            $"cover {id} {request.Node}{request.Cover}",
            async (enterprise, change) =>
            {
                if (await nodes.One(request.Node) is not { } node)
                {
                    return CommonRefusals.NotFound;
                }

                var stays = node.Id == enterprise.Node;
                var cover = request.Cover ?? (stays ? enterprise.Cover : await UsualCover(id, enterprise.Name, node));
                var refusal = TreeRules.AuthorizeBelow(actor, node.Path)
                    ?? (stays && cover == enterprise.Cover ? TreeRefusals.Same : await CheckCover(id, node, cover));
                if (refusal is not null)
                {
                    return refusal;
                }

                var max = policy.Value.JointUnitsMost;
                var crowded = node.Kind == NodeKind.JointBranch && max > 0 && await registry.Units(node.Id) >= max;
                return Cover(TreeService.Touch(enterprise.Node, node.Id), id, node.Id, cover, change)
                    .Answer(OrganisationAnswer.Text(id, warning: crowded ? TreeWarning.JointUnits : null));
            }
        );

    public Task<OrganisationAnswer> Declare(Actor actor, string id, DeclareMember request)
    {
        var name = PlainText.Clean(request.Name);
        return Change(
            actor,
            id,
            request.RequestId,
            EnterpriseActions.Declare,
            $"declare {id} {request.Category} {name}",
            async (enterprise, change) =>
            {
                if (
                    Texts.Required(() => request.Name) is null
                    || request.Category is not { } category
                    || !Enum.IsDefined(category)
                    || category is Category.SeatHolder or Category.Guest or Category.Instructor
                )
                {
                    return CommonRefusals.Invalid;
                }

                var (member, refusal) = await Person(request.Number, name);
                if (refusal is not null)
                {
                    return refusal;
                }

                var declared = await registry.Declared(id);
                if (declared.Any(d => member is null ? d.Member is null && d.Name == name : d.Member == member))
                {
                    return EnterpriseRefusals.Declared;
                }

                var declaration = Ids.New("d-");
                return declared.Count >= MaxDeclared
                    ? EnterpriseRefusals.MaxDeclared
                    : TreeService
                        .Touch(enterprise.Node)
                        .Must(
                            $"""
                            insert into enterprise_member (id, enterprise, name, category, member, at)
                            values ({declaration}, {id}, {name}, {category}, nullif({member ?? ""}, ''), {change.At})
                            """
                        )
                        .Answer(OrganisationAnswer.Text(declaration));
            }
        );
    }

    public Task<OrganisationAnswer> Withdraw(Actor actor, string id, WithdrawMember request) =>
        Change(
            actor,
            id,
            request.RequestId,
            EnterpriseActions.Withdraw,
            $"withdraw {id} {request.Id}",
            async (enterprise, change) =>
                (await registry.Declared(id)).FirstOrDefault(d => d.Id == request.Id) is not { } declared
                    ? CommonRefusals.NotFound
                    : TreeService
                        .Touch(enterprise.Node)
                        .Must(
                            $"update enterprise_member set ended_at = {change.At} where id = {request.Id} and ended_at is null"
                        )
                        .Answer(OrganisationAnswer.Text(request.Id!))
                        .Then(await guard.BeforeEnd(declared.Member, request.OtherCause))
        );

    public Task<OrganisationAnswer> Seat(Actor actor, string id, GrantSeat request)
    {
        var name = PlainText.Clean(request.Name);
        return Change(
            actor,
            id,
            request.RequestId,
            SeatActions.Grant,
            $"seat {id} {name}",
            async (enterprise, change) =>
            {
                if (enterprise.Cover == UnitCover.Own || enterprise.HolderId is not null)
                {
                    return enterprise.Cover == UnitCover.Own
                        ? EnterpriseRefusals.HasBranch
                        : EnterpriseRefusals.SeatTaken;
                }

                var (member, refusal) = await Person(request.Number, name);
                if (refusal is not null || member is null)
                {
                    return refusal ?? EnterpriseRefusals.Member;
                }

                var (node, head) = (enterprise.Node, await organisation.Actor(member, default));
                return head is not null && head.Branch.Id == node && Rights.IsPartyMember(head.Category)
                    ? EnterpriseRefusals.SeatMember
                    : TreeService
                        .Touch(node, member)
                        .Must(Note(id, "seated", change))
                        .Must(
                            $"update enterprise set holder = {member}, seat = {node} where id = {id} and holder is null"
                        )
                        .May(
                            $"""
                            insert into membership (member, node, since, kind) select {member}, {node}, {change.At}, 'Seat'
                            where not exists (select 1 from membership where member = {member} and node = {node}
                                and kind = 'Seat' and until is null)
                            """
                        )
                        .Answer(OrganisationAnswer.Text(id));
            }
        );
    }

    public Task<OrganisationAnswer> EndSeat(Actor actor, string id, EndSeat request) =>
        Change(actor, id, request.RequestId, SeatActions.End, $"end-seat {id}", async (enterprise, change) =>
            enterprise.HolderId is null
                ? EnterpriseRefusals.SeatNone
                : Vacate(TreeService.Touch(enterprise.Seat, enterprise.HolderId), enterprise, change)
                    .Answer(OrganisationAnswer.Text(id))
        );

    public Task<OrganisationAnswer> End(Actor actor, string id, EndEnterprise request) =>
        Change(
            actor,
            id,
            request.RequestId,
            EnterpriseActions.End,
            $"end {id} {request.Into} {request.To}",
            async (enterprise, change) =>
            {
                var (merged, staff) = (!string.IsNullOrEmpty(request.Into), 0);
                if (merged)
                {
                    if (
                        request.Into == id
                        || await registry.One(request.Into) is not { } into
                        || TreeRules.AuthorizeBelow(actor, into.NodePath) is not null
                    )
                    {
                        return CommonRefusals.NotFound;
                    }

                    if (into.State != EnterpriseState.Active)
                    {
                        return EnterpriseRefusals.Ended;
                    }

                    // Two records of one enterprise describe the same staff.
                    staff =
                        TableText.Tidy(into.Name) == TableText.Tidy(enterprise.Name)
                            ? Math.Max(0, enterprise.Staff - into.Staff)
                            : Math.Min(enterprise.Staff, MaxStaff - into.Staff);
                }

                // Its own organisation ends by the same rules as any other; without a target it stays, and so do its members.
                var fold =
                    string.IsNullOrEmpty(request.To) ? new Changes().Answer(OrganisationAnswer.Text(id))
                    : enterprise.Cover != UnitCover.Own ? TreeRefusals.Target
                    : await tree.Fold(actor, enterprise.Node, request.To, "merged", change);
                if (fold.Refusal is not null)
                {
                    return fold;
                }

                var changes = Vacate(TreeService.Touch(enterprise.Node), enterprise, change)
                    .Must(Note(id, merged ? "merged" : "closed", change))
                    .Must(
                        $"""
                        update enterprise set state = {(merged ? EnterpriseState.Merged : EnterpriseState.Closed)},
                            merged_into = nullif({request.Into ?? ""}, ''), passed_staff = {staff}
                        where id = {id}
                        """
                    );
                if (merged)
                {
                    // Namesakes are two people only if each is linked to a member of their own.
                    changes
                        .Must($"update enterprise set staff = staff + {staff} where id = {request.Into}")
                        .May(
                            $"""
                            update enterprise_member set enterprise = {request.Into}, passed_from = {id}
                            where enterprise = {id} and ended_at is null and not exists (
                                select 1 from enterprise_member d
                                where d.enterprise = {request.Into} and d.ended_at is null
                                    and coalesce(d.member = enterprise_member.member, d.name = enterprise_member.name))
                            """
                        );
                }

                var moved = OrganisationAnswer.Parse(fold.Result);
                return changes.Then(fold).Answer(OrganisationAnswer.Text(id, moved.Nodes, moved.Members));
            }
        );

    /// <summary>
    /// Founds the organisation of an enterprise in one commit: the node, the cover, those of its people whom the officer may
    /// place, and the end of the seat.
    /// </summary>
    public Task<OrganisationAnswer> Found(Actor actor, FoundNode request) =>
        tree.Found(actor, request, async (node, change) =>
        {
            if (await registry.One(request.Enterprise) is not { } enterprise)
            {
                return CommonRefusals.NotFound;
            }

            var cover = request.Kind == NodeKind.JointBranch ? UnitCover.Joint : UnitCover.Own;
            var refusal = TreeRules.AuthorizeBelow(actor, enterprise.NodePath)
                ?? (
                    enterprise.State != EnterpriseState.Active ? EnterpriseRefusals.Ended
                    : request.Kind
                        is not (NodeKind.Branch or NodeKind.JointBranch or NodeKind.GeneralBranch or NodeKind.Committee)
                        ? TreeRefusals.Kind
                    : enterprise.Cover == UnitCover.Own ? EnterpriseRefusals.HasBranch
                    : cover == UnitCover.Own && enterprise.Full < policy.Value.FullForBranch ? EnterpriseRefusals.Full
                    : null
                );
            if (refusal is not null)
            {
                return refusal;
            }

            var movers = await Movers(actor, enterprise, cover);
            var changes = Cover(
                    TreeService.Touch([enterprise.Node, .. movers.Select(static m => m.Member)]),
                    enterprise.Id,
                    node,
                    cover,
                    change
                )
                .Write(
                    movers.Select(m => new StandingChange(
                        m.Member,
                        m.Version,
                        node,
                        m.Category,
                        m.Relation,
                        change.At,
                        "founded",
                        enterprise.Id,
                        change.Actor
                    ))
                );
            return (cover == UnitCover.Own ? Vacate(changes, enterprise, change) : changes).Answer(
                OrganisationAnswer.Text(
                    node,
                    1,
                    movers.Count,
                    enterprise.Party > movers.Count ? TreeWarning.TransferNeeded : null
                )
            );
        });

    // Those on the roster of the node that covered the enterprise go along, and the seat's holder where the officer may place
    // a member there. Everyone else has a branch that has to let them go first: a transfer (rules §7).
    private async Task<List<Standing>> Movers(Actor actor, Enterprise enterprise, UnitCover cover)
    {
        List<Standing> movers =
        [
            .. await database.Query<Standing>(
                $"""
                select m.id as member, m.version, m.node, m.category, m.relation from member m
                where {MemberQueries.OnOwnRoster(enterprise.Node)}
                    and m.category in ('Full', 'Probationary', 'Disciplined')
                    and m.id in (select d.member from enterprise_member d where d.enterprise = {enterprise.Id}
                        and d.ended_at is null)
                order by m.id
                """
            ),
        ];
        if (
            cover == UnitCover.Own
            && enterprise.HolderId is { } holder
            && movers.All(m => m.Member != holder)
            && await organisation.Standing(holder, default) is { } head
            && Rights.IsPartyMember(head.Category)
            && await organisation.Actor(holder, default) is { } there
            && TreeRules.AuthorizeBelow(actor, there.Path) is null
        )
        {
            movers.Add(head);
        }

        return movers;
    }

    private Task<OrganisationAnswer> Change(
        Actor actor,
        string id,
        string? request,
        string action,
        string subject,
        Func<Enterprise, TreeEvent, Task<Changes>> decide
    ) => tree.Run(actor, request, action, subject, async change => await registry.One(id) is not { } enterprise
            || !Rights.IsOfficerOf(actor, enterprise.NodePath)
                ? CommonRefusals.NotFound
            : TreeRules.AuthorizeBelow(actor, enterprise.NodePath) is { } refusal ? refusal
            : enterprise.State != EnterpriseState.Active ? EnterpriseRefusals.Ended
            : await decide(enterprise, change));

    private static Changes Cover(Changes changes, string id, string node, UnitCover cover, TreeEvent change) =>
        changes
            .Must(Note(id, "covered", change))
            .Must($"update enterprise set node = {node}, cover = {cover} where id = {id}");

    private static Changes Vacate(Changes changes, Enterprise enterprise, TreeEvent change) =>
        enterprise.HolderId is not { } holder
            ? changes
            : changes
                .Must(Note(enterprise.Id, "unseated", change))
                .Must(
                    $"update enterprise set holder = null, seat = null where id = {enterprise.Id} and holder = {holder}"
                )
                // The same person may hold the seat of another enterprise on the same node.
                .May(
                    $"""
                    update membership set until = {change.At}
                    where member = {holder} and node = {enterprise.Seat} and kind = 'Seat' and until is null
                        and not exists (select 1 from enterprise where holder = {holder} and seat = {enterprise.Seat}
                            and state = 'Active')
                    """
                );

    /// <summary>Notes a change while the row still says what was.</summary>
    internal static Sql Note(string id, string cause, TreeEvent change) => NoteAll($"id = {id}", cause, change);

    internal static Sql NoteAll(Sql which, string cause, TreeEvent change) =>
        $"""
            insert into enterprise_change (enterprise, version, at, cause, actor, name, node, cover)
            select id, {change.Version}, {change.At}, {cause}, {change.Actor}, name, node, cover from enterprise
            where {which} and state = 'Active'
            """;

    private async Task<(string? Member, Refusal? Refusal)> Person(string? typed, string name)
    {
        if (string.IsNullOrEmpty(typed))
        {
            return default;
        }

        return RegistrationNumber.Parse(typed, out var number) is { } refusal ? (null, refusal)
            : await database.First<string>($"select id from member where number = {number} and name = {name}")
                is { } member
                ? (member, null)
            : (null, EnterpriseRefusals.Member);
    }

    internal static bool Covers(NodeKind kind) =>
        TreeRules.InTree(kind) && kind is not (NodeKind.Group or NodeKind.Alliance);

    internal static bool MayCover(NodeKind kind, UnitCover cover) =>
        cover == UnitCover.Own
            ? kind is NodeKind.Branch or NodeKind.GeneralBranch or NodeKind.Committee
            : Covers(kind) && cover == (kind == NodeKind.JointBranch ? UnitCover.Joint : UnitCover.Regional);

    /// <summary>
    /// The cover where nobody has stated one. 星火科技党支部 is that of 星火科技有限公司 while it covers no other. A part of the name
    /// proves nothing: 园区党支部 is not that of 园区物业.
    /// </summary>
    internal static UnitCover CoverOf(NodeKind kind, string nodeName, string enterprise, bool isOnlyOne)
    {
        var name = LegalForms.Aggregate(enterprise, static (rest, form) =>
            rest.Replace(form, "", StringComparison.Ordinal)
        );
        var isNamedAfter = name.Length > 1 && nodeName.Contains(name, StringComparison.Ordinal);
        return kind == NodeKind.JointBranch ? UnitCover.Joint
            : kind == NodeKind.Branch && isOnlyOne && isNamedAfter ? UnitCover.Own
            : UnitCover.Regional;
    }

    private async Task<UnitCover> UsualCover(string id, string name, TreeNode node) =>
        await registry.EarlierCover(id, node.Id) is { } earlier && await CheckCover(id, node, earlier) is null
            ? earlier
            : CoverOf(node.Kind, node.Name, name, isOnlyOne: await registry.Units(node.Id) == 0);

    private async Task<Refusal?> CheckCover(string id, TreeNode node, UnitCover cover) =>
        !Covers(node.Kind) ? EnterpriseRefusals.Cover
        : !MayCover(node.Kind, cover) ? EnterpriseRefusals.CoverKind
        : cover == UnitCover.Own && await registry.IsOwnedByAnother(node.Id, id) ? EnterpriseRefusals.CoverTaken
        : null;

    private async Task<Refusal?> CheckName(string id, Fields fields, string path) =>
        await registry.HasNamesake(id, fields.Name, fields.Region, path) ? EnterpriseRefusals.Known : null;

    /// <summary>What is typed about an enterprise.</summary>
    private sealed record Fields(string Name, string Region, string Industry, int Staff)
    {
        public UnitKind? Kind { get; init; }

        public bool? Large { get; init; }

        public static Fields From(string? name, string? region, string? industry, int? staff) =>
            new(PlainText.Clean(name), PlainText.Clean(region), PlainText.Clean(industry), staff ?? 0);

        public Refusal? Validate() =>
            !Enum.IsDefined(Kind ?? UnitKind.Company) ? CommonRefusals.Invalid
            : PlainText.CodePoints(Name) is 0 or > RosterPath.MaxName ? EnterpriseRefusals.Name
            : PlainText.CodePoints(Region) > MaxField
            || PlainText.CodePoints(Industry) > MaxField
            || Staff is < 0 or > MaxStaff
                ? EnterpriseRefusals.Fields
            : null;

        public override string ToString() => $"{Staff}{Kind}{Large} {Region} {Industry} {Name}";
    }
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class EnterpriseActions
{
    public const string Amend = "enterprise.amend";
    public const string Cover = "enterprise.cover";
    public const string Declare = "enterprise.declare";
    public const string End = "enterprise.end";
    public const string Export = "enterprise.export";
    public const string Look = "enterprise.look";
    public const string Mass = "enterprise.mass";
    public const string Register = "enterprise.register";
    public const string Reopen = "enterprise.reopen";
    public const string Withdraw = "enterprise.withdraw";
}

/// <summary>What the audit calls that which is done here. The names are stored: never rename one.</summary>
public static class SeatActions
{
    public const string End = "seat.end";
    public const string Grant = "seat.grant";
}

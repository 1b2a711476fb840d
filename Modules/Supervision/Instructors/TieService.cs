namespace Modules.Supervision;

/// <summary>Ties enterprises to instructors and committee members, and records their visits.</summary>
internal sealed class TieService(
    CommandRunner commands,
    TieQueries ties,
    EnterpriseRegistry enterprises,
    IOrganisationStore organisation,
    CoveragePolicies policies,
    HubCalendar calendar
) : IFeature, INodeEnds
{
    public const string Notice = "coverage";

    /// <summary>
    /// What <see cref="Tie"/> answers where the person now has more enterprises than the policy wants.
    /// </summary>
    public const string Overloaded = "overloaded";

    /// <summary>
    /// By who keeps the files of both the enterprise's node and the post's; or by the holder, where the enterprise is
    /// offered to them.
    /// </summary>
    public Task<CommandOutcome> Tie(Actor actor, string id, TieEnterprise request) =>
        commands.RunFor(actor.Member, request.RequestId, $"tie {id} {request.Member}", async now =>
        {
            if (await enterprises.One(id) is not { } enterprise)
            {
                return CommonRefusals.NotFound;
            }

            var (running, post) = (
                await ties.OfEnterprises([id]),
                await organisation.Node(request.Node ?? "", default)
            );
            var orphans = running
                .Where(it => !it.Held && (it.Kind == request.Kind || it.Member == request.Member))
                .ToList();
            var keeps = Keeps(actor, enterprise.NodePath) || orphans.Exists(it => Keeps(actor, it.Path));
            var isOffered =
                actor.Member == request.Member
                && orphans.Count > 0
                && (await ties.OfferedTo(actor)).Any(it => it.Tie.Enterprise == id && it.Tie.Kind == request.Kind);
            if (!keeps && !isOffered)
            {
                return
                    actor.Member == request.Member
                    && actor.Offices.Any(it => it.Node == request.Node)
                    && Rights.IsOfficerOf(actor, enterprise.NodePath)
                    ? InstructorRefusals.TieOffer
                    : CommonRefusals.NotFound;
            }

            if (
                request.Kind is not { } kind
                || post is null
                || await organisation.Actor(request.Member ?? "", default) is not { } holder
                || !holder.Offices.Any(it => it.Node == post.Id && TieSql.KindOf(it.Role) == kind)
                || !(isOffered || Keeps(actor, post.Path))
            )
            {
                return InstructorRefusals.TiePost;
            }

            var refusal =
                enterprise.State != EnterpriseState.Active ? EnterpriseRefusals.Ended
                : running.Any(it => it.Member == holder.Member && it.Held) ? InstructorRefusals.TieHeld
                : null;
            if (refusal is not null)
            {
                return refusal;
            }

            var changes = new Changes();
            orphans.ForEach(it =>
                changes.Must(Ended(it.Id, now)).NotifyPage(it.Node, Notice, id).NotifyWorklist(it.Node)
            );
            var max = (await policies.On(post.Path, calendar.DateOf(now))).TiesMost;
            return changes
                .Must(Tied(id, holder.Member, kind, post.Id, now, actor.Member))
                .Audit(InstructorActions.Tie, holder.Member, $"{id} {kind}")
                .Push(holder.Member, Notice, id)
                .Push(holder.Member, NoticeKinds.Desk, post.Id)
                .NotifyPage(enterprise.Node, Notice, id)
                .Answer((await ties.OfMember(holder.Member)).Length >= max ? Overloaded : "");
        });

    public Task<Refusal?> End(Actor actor, string id, EndTie request) =>
        commands.Run(actor.Member, request.RequestId, $"untie {id}", async now =>
            await ties.One(id) is not { } tie || !(Keeps(actor, tie.Path) || Keeps(actor, tie.EnterprisePath))
                ? CommonRefusals.NotFound
                : new Changes()
                    .Must(Ended(id, now))
                    .Audit(InstructorActions.Untie, tie.Member, tie.Enterprise)
                    .Push(tie.Member, Notice, tie.Enterprise)
                    .NotifyPage(tie.Node, Notice, tie.Enterprise)
                    .NotifyWorklist(tie.Node)
        );

    /// <summary>
    /// By who is tied to the enterprise, or keeps the files of its node. One person's visits count once a day.
    /// </summary>
    public Task<Refusal?> Visit(Actor actor, string id, RecordVisit request) =>
        commands.Run(actor.Member, request.RequestId, $"visit {id} {request.Withdraw:O}", async now =>
        {
            if (
                await enterprises.One(id) is not { } enterprise
                || !(
                    Keeps(actor, enterprise.NodePath)
                    || (await ties.OfEnterprises([id])).Any(it => it.Member == actor.Member && it.Held)
                )
            )
            {
                return CommonRefusals.NotFound;
            }

            var changes = new Changes()
                .Push(actor.Member, Notice, id)
                .Push(actor.Member, NoticeKinds.Desk, enterprise.Node)
                .NotifyPage(enterprise.Node, Notice, id);
            return enterprise.State != EnterpriseState.Active ? EnterpriseRefusals.Ended
                : request.Withdraw is not { } day
                    ? changes.May(Visited(id, actor.Member, calendar.DateOf(now))).Audit(InstructorActions.Visit, id)
                : day < (await ties.Round(enterprise.NodePath)).First ? InstructorRefusals.VisitOver
                : changes
                    .May(
                        $"delete from enterprise_visit where enterprise = {id} and day = {day} and member = {actor.Member}"
                    )
                    .Audit(InstructorActions.Unvisit, id);
        });

    public static Sql Tied(
        string enterprise,
        string member,
        TieKind kind,
        string node,
        DateTimeOffset since,
        string actorId
    ) =>
        $"""
            insert into enterprise_tie (id, enterprise, member, kind, node, since, tied_by)
            values ({Ids.New("i-")}, {enterprise}, {member}, {kind}, {node}, {since}, {actorId})
            """;

    public static Sql Visited(string enterprise, string member, DateOnly day) =>
        $"insert into enterprise_visit (enterprise, day, member) values ({enterprise}, {day}, {member}) on conflict do nothing";

    void INodeEnds.Merges(Changes changes, string node, string into, TreeEvent change) =>
        changes.May($"update enterprise_tie set node = {into} where node = {node} and until is null");

    // The posts end with the node, so the level above hands their enterprises on.
    void INodeEnds.Ends(Changes changes, string node, TreeEvent change) =>
        changes.May(
            $"update enterprise_tie set node = coalesce((select parent from node where id = {node}), node) where node = {node} and until is null"
        );

    private static Sql Ended(string id, DateTimeOffset now) =>
        $"update enterprise_tie set until = {now} where id = {id} and until is null";

    private static bool Keeps(Actor actor, string path) => Rights.AuthorizePersonnel(actor, path) is null;
}

using Platform.Storage.Queries;

namespace Modules.Cases;

/// <summary>Who could mediate, and how a mediation stands.</summary>
internal sealed class MediationQueries(
    HubDatabase database,
    CaseService cases,
    CaseLimits limits,
    WorkingDays days,
    TimeProvider clock
) : IFeature
{
    /// <summary>劳动争议调解仲裁法 Art. 14.</summary>
    private static readonly Limit BeforeArbitration = Limit.CalendarDays(15);

    /// <summary>
    /// A secretary, or a liaison: anybody else who holds an officer's post in the tree, group leaders and instructors
    /// included.
    /// </summary>
    internal static bool IsLiaison(Actor actor) => Posts(actor).Any();

    /// <summary>The bodies on the member's own line and on those of their posts, the nearest first.</summary>
    internal static string[] Bodies(Actor actor) =>
        [.. Posts(actor).Select(static it => it.Path).Append(actor.Path).SelectMany(NodePaths.Upwards).Distinct()];

    public async Task<MediationChoices> Choices(Actor actor, CancellationToken cancellation = default)
    {
        var (limit, bodies) = (
            await limits.Get(CaseLimit.Mediation, clock.Now(), cancellation),
            new List<MediatingBody>()
        );
        foreach (var node in Bodies(actor))
        {
            if (
                await cases.Preview(actor, new NewCase(CaseKind.Mediation, node, limit, "", ""), cancellation) is
                { } readership
            )
            {
                bodies.Add(new MediatingBody(node, readership));
            }
        }

        // A group, or a branch without officers, leads to the same desk as the body above it.
        return new MediationChoices([.. bodies.DistinctBy(static it => it.Readership.NodeName)], IsLiaison(actor));
    }

    /// <summary>A liaison who only follows the case reads none of this.</summary>
    public async Task<MediationView?> Open(CaseCaller caller, string id, CancellationToken cancellation = default)
    {
        if (await cases.Open(caller, id, cancellation) is not { Row.Kind: CaseKind.Mediation } file)
        {
            return null;
        }

        if (file.Me?.Role == PartyRole.Follower)
        {
            return new MediationView([], [], null, [], null);
        }

        var agreement = Accord.From(file);
        var labour = await database.First<string>(
            $"select arose_on from mediation_labour where file = {id}",
            cancellation
        )
            is not { } arose
            ? null
            : new LabourView(
                file.Row.Ending == CaseEnding.Agreed ? null : days.EndOf(file.Row.FiledAt, BeforeArbitration),
                DateOnly.Parse(arose, System.Globalization.CultureInfo.InvariantCulture).AddYears(1),
                !file.Party(MediationKind.First)!.IsUnnamed
            );
        return new MediationView(
            [.. Enum.GetValues<MediationStep>().Where(step => MediationService.Validate(file, step) is null)],
            [
                .. MediationKind.Sides.Select(side => new MediationSide(
                    side,
                    AccessOf(file.Party(side)!),
                    MediationService.WantsMoreTime(file, side)
                )),
            ],
            agreement,
            await Dates(id, agreement?.Version ?? 0, cancellation),
            labour
        );
    }

    /// <summary>
    /// For the mediator: members at and below the desk who have exactly the name of a side. Null: not for the caller.
    /// </summary>
    public async Task<(string Node, IReadOnlyList<Namesake> People)?> Namesakes(
        Actor actor,
        string id,
        string? side,
        CancellationToken cancellation = default
    ) =>
        await cases.Open(CaseCaller.From(actor), id, cancellation) is { Row.Kind: CaseKind.Mediation } file
        && MediationService.Validate(file, MediationStep.Invite) is null
        && MediationKind.Sides.Contains(side)
            ? (file.Row.Node, await Namesakes(file, side!))
            : null;

    internal async Task<IReadOnlyList<Namesake>> Namesakes(CaseFile file, string side)
    {
        var path = await database.First<string>($"select path from node where id = {file.Row.Node}") ?? "";
        return await database.Query<Namesake>(
            $"""
            select m.id as member, m.name,
                {BranchOfGroup.PlaceName($"n")} as node_name
            from node n join member m on m.node = n.id
                and replace(m.name, ' ',
                '') = {string.Concat(file.Party(side)!.Name.Where(static it => !char.IsWhiteSpace(it)))}
            where n.path >= {path} and n.path < {Paths.End(path)}
                and m.id not in (select p.member from case_party p where p.file = {file.Id}
                and p.member is not null)
            order by n.path, m.id limit {Paging.Default}
            """
        );
    }

    internal async Task<bool> IsTaken(string secret) =>
        await database.First<string>($"select file from case_party where secret = {secret}") is not null;

    internal Task<IReadOnlyList<AgreedDate>> Dates(string id, int version, CancellationToken cancellation = default) =>
        database.Query<AgreedDate>(
            $"select day, what from mediation_date where file = {id} and version = {version} order by nth",
            cancellation
        );

    private static IEnumerable<Office> Posts(Actor actor) =>
        actor.TrustedOffices.Where(static it =>
            Rights.IsOfficer(it.Role) && it.Path.StartsWith("/b-", StringComparison.Ordinal)
        );

    private static SideAccess AccessOf(CaseParty side) =>
        side.Member is not null ? SideAccess.Account
        : side.Secret is not null ? SideAccess.Code
        : SideAccess.None;
}

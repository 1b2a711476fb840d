using Grains.Tests.Organisation;
using Grains.Tests.Support;
using Microsoft.Extensions.DependencyInjection;
using Modules.Supervision;
using Platform.Core;
using Platform.Organisation;

namespace Grains.Tests.Supervision;

/// <summary>A committee of its own with a secretary, and short ways to give it enterprises, posts and ties.</summary>
internal sealed class District(GrainsOverStorage hub)
{
    public Scene Scene { get; } = new(hub.Database);

    public RosterNode Root { get; private set; } = null!;

    public Actor Secretary { get; private set; } = null!;

    public DateOnly Today => Get<HubCalendar>().DateOf(hub.Clock.GetUtcNow());

    public static string Request() => TreeFixture.Request();

    public static async Task<District> BuildAsync(GrainsOverStorage hub)
    {
        var district = new District(hub);
        district.Root = await district.Scene.NodeAsync(null, "区委", NodeKind.Committee);
        district.Secretary = await district.HolderAsync(district.Root, Role.Secretary, "区委书记");
        return district;
    }

    public T Get<T>()
        where T : notnull => hub.Services.GetRequiredService<T>();

    public async Task<Actor> ActorAsync(string member) => (await Get<IOrganisationStore>().Actor(member, default))!;

    public async Task<Actor> HolderAsync(RosterNode node, Role role, string name = "王芳")
    {
        var member = await Scene.MemberAsync(node, name);
        await Scene.OfficeAsync(member, node, role);
        return await ActorAsync(member.Id);
    }

    public async Task<string[]> EnterprisesAsync(
        RosterNode node,
        int count,
        UnitCover cover = UnitCover.Regional,
        UnitKind kind = UnitKind.Company,
        bool large = false
    )
    {
        RosterEnterprise[] all =
        [
            .. Enumerable
                .Range(0, count)
                .Select(nth => new RosterEnterprise(
                    Scene.Id("e-"),
                    $"企业{nth}",
                    "",
                    "",
                    10,
                    node.Id,
                    cover,
                    [],
                    kind,
                    large
                )),
        ];
        await Scene.WriteAsync(RosterPlan.Empty with { Enterprises = all });
        return [.. all.Select(static it => it.Id)];
    }

    public Task<CommandOutcome> TieAsync(string enterprise, Actor holder, Actor? actor = null) =>
        Get<TieService>()
            .Tie(
                actor ?? Secretary,
                enterprise,
                new TieEnterprise(
                    Request(),
                    holder.Member,
                    holder.Offices[0].Role == Role.Instructor ? TieKind.Instructor : TieKind.Committee,
                    holder.Offices[0].Node
                )
            );

    public Task<Refusal?> VisitAsync(string enterprise, Actor actor, DateOnly? withdraw = null) =>
        Get<TieService>().Visit(actor, enterprise, new RecordVisit(Request(), withdraw));

    /// <summary>Numerator and denominator, as a report adds them up.</summary>
    public async Task<(long, long)> FigureAsync(Definition figure, Period? period = null, RosterNode? node = null)
    {
        var shares = await hub
            .Services.GetServices<IFigures>()
            .Single(it => it.Defines.Any(defined => defined.Id == figure.Id))
            .Shares(figure, (node ?? Root).Path, period ?? Period.From(Cycle.Quarter, Today), default);
        return NodeShare.Sum(shares);
    }

    /// <summary>
    /// Moves the clock on to noon of the first day of the next period, so that no test runs into the end of one.
    /// </summary>
    public void Begin(Cycle cycle) =>
        hub.Clock.Advance(
            Get<HubCalendar>().At(Period.From(cycle, Today).Next.First, new TimeOnly(12, 0)) - hub.Clock.GetUtcNow()
        );
}

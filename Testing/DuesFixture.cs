using System.Globalization;
using Microsoft.Extensions.DependencyInjection;
using Modules.Dues;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;

namespace Testing;

/// <summary>An organisation with its secretary, and the finance officer who serves it.</summary>
public sealed record DuesUnit(RosterNode Node, Actor Secretary, Actor Finance)
{
    public string Id => Node.Id;
}

/// <summary>A root, a committee and a branch of their own, on 10 June 2026. The books begin with that month.</summary>
public sealed class DuesFixture(IServiceProvider services, ShiftedClock clock)
{
    public static readonly DateOnly June = new(2026, 6, 1);
    private static int _serial;

    public static string NewId() => Guid.NewGuid().ToString("N");

    public DuesUnit Root { get; private set; } = null!;
    public DuesUnit Committee { get; private set; } = null!;
    public DuesUnit Branch { get; private set; } = null!;

    public DuesService Dues => Get<DuesService>();
    public FundQueries Funds => Get<FundQueries>();
    public HubDatabase Database => Get<HubDatabase>();

    public static void Done(Refusal? refusal)
    {
        if (refusal is not null)
        {
            throw new InvalidOperationException($"Refused: {refusal.Rule}");
        }
    }

    public T Get<T>()
        where T : notnull => services.GetRequiredService<T>();

    public async Task SetAsync()
    {
        SetClock("2026-05-20");
        Root = await UnitAsync(null, NodeKind.Committee, "市委");
        Committee = await UnitAsync(Root, NodeKind.Committee, "东区党委");
        Branch = await UnitAsync(Committee);
        SetClock("2026-06-10");
    }

    /// <summary>A day, or a day and a time, in China.</summary>
    public void SetClock(string time) =>
        clock.Advance(
            new DateTimeOffset(DateTime.Parse(time, CultureInfo.InvariantCulture), TimeSpan.FromHours(8))
                - clock.GetUtcNow()
        );

    /// <summary>Sets the clock and runs the billing.</summary>
    public Task OnAsync(string time)
    {
        SetClock(time);
        return Get<Billing>().Run();
    }

    /// <summary>Its officers pay elsewhere, so that they are in no figure.</summary>
    public async Task<DuesUnit> UnitAsync(DuesUnit? parent, NodeKind kind = NodeKind.Branch, string name = "一支部")
    {
        var id = $"b-{NewId()[..22]}";
        var node = new RosterNode(id, parent?.Id, kind, name, $"{parent?.Node.Path ?? "/"}{id}/");
        await ImportAsync(RosterPlan.Empty with { Nodes = [node] });
        var unit = new DuesUnit(
            node,
            await OfficerAsync(id, Role.Secretary),
            kind == NodeKind.Committee ? await OfficerAsync(id, Role.Finance) : parent!.Finance
        );
        Done(kind == NodeKind.Committee ? await Get<Closing>().Open(unit.Finance, id, new(NewId(), June)) : null);
        return unit;
    }

    public Task<Actor> OfficerAsync(string node, params Role[] roles) =>
        PersonAsync(node, $"{roles[0]}", Category.Full, Relation.TemporaryLetter, roles);

    /// <param name="pay">The base since June; null for none.</param>
    public async Task<Actor> MemberAsync(
        long? pay = 500_000,
        DuesUnit? at = null,
        string name = "顾心萱",
        Category category = Category.Full,
        Relation relation = Relation.Registered,
        params Role[] roles
    )
    {
        var member = await PersonAsync((at ?? Branch).Id, name, category, relation, roles);
        await (pay is null ? Task.CompletedTask : BaseAsync(member, pay.Value, June, at: at));
        return member;
    }

    public async Task<Actor> ActorAsync(string member) => (await Get<IOrganisationStore>().Actor(member, default))!;

    public async Task BaseAsync(
        Actor member,
        long pay,
        DateOnly since,
        IncomeKind kind = IncomeKind.Monthly,
        DuesUnit? at = null
    ) =>
        Done(
            await Get<BaseService>().Enter((at ?? Branch).Finance, member.Member, new(NewId(), kind, pay, null, since))
        );

    public async Task CashAsync(
        Actor member,
        long fen = 5_000,
        DateOnly? upTo = null,
        DuesUnit? at = null,
        long extra = 0
    ) =>
        Done(
            await Dues.TakeCash((at ?? Branch).Finance, member.Member, new(NewId(), upTo ?? June, fen, extra, "老党员"))
        );

    public async Task<DuesMonthView> MonthAsync(Actor member, int month = 6) =>
        (await Dues.Own(member)).Months.Single(it => it.Month == June.AddMonths(month - 6));

    public Task<Balances> BalancesAsync(DuesUnit? books = null) => Balances.Read(Database, (books ?? Committee).Id);

    public async Task<DuesWorklist> WorklistAsync(Actor officer) =>
        (await Get<DuesOverviews>().Read(officer, officer.Offices[0].Node, null))!.Worklist;

    /// <summary>Spending that names no upload gets one.</summary>
    public async Task<CommandOutcome> MakeAsync(DuesUnit at, MakeFundEntry entry) =>
        await Get<FundService>()
            .Make(
                at.Finance,
                at.Id,
                entry is { Kind: FundKind.Spend, Attachment: null }
                    ? entry with
                    {
                        Attachment = await InvoiceAsync(at.Finance),
                    }
                    : entry
            );

    public async Task<string> InvoiceAsync(Actor owner) =>
        (
            await Get<MediaStore>()
                .SaveAsync(
                    new NewMedia(owner.Member, null, MediaPurpose.Invoice, null, "application/pdf", 0, 0),
                    new MemoryStream([1])
                )
        ).Id;

    /// <summary>The finance officer makes an entry and, where it needs that, the secretary signs it.</summary>
    public async Task<string> EnterAsync(DuesUnit at, MakeFundEntry entry)
    {
        var (refusal, id) = await MakeAsync(at, entry with { Memo = entry.Memo ?? "说明" });
        Done(refusal);
        Done(await Funds.Entry(id) is { State: FundState.Pending } ? await SignAsync(at.Secretary, id) : null);
        return id;
    }

    public Task<Refusal?> SignAsync(Actor actor, string entry, FundState from = FundState.Pending) =>
        Get<FundService>().Sign(actor, entry, new(NewId(), from, true));

    private async Task<Actor> PersonAsync(string node, string name, Category category, Relation relation, Role[] roles)
    {
        var id = $"m-{NewId()[..22]}";
        await ImportAsync(
            new RosterPlan(
                [],
                [
                    new RosterMember(
                        id,
                        RegistrationNumber.Mint(330_106, 2011, 7, Interlocked.Increment(ref _serial)),
                        name,
                        category,
                        relation,
                        node,
                        null,
                        null,
                        "none",
                        false
                    ),
                ],
                [.. roles.Select(role => new RosterOffice(id, role, node))]
            )
        );
        return await ActorAsync(id);
    }

    private Task ImportAsync(RosterPlan plan) => new RosterWriter(Database, new FakeClock()).ImportAsync(plan);
}

using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage.Journal;

namespace Web.Tests.Faults;

/// <summary>
/// The hub's real grains over a database in memory, on a clock that stands still until a world moves it.
/// </summary>
internal sealed class ModelHub : IAsyncDisposable
{
    public const int Members = 4;
    private TestSilo? _silo;

    private ModelHub() =>
        Database.Members.AddRange(
            Enumerable
                .Range(1, Members)
                .Select(static n => new RosterLine(
                    $"m-{n}",
                    $"名{n}",
                    "一支部",
                    Category.Full,
                    Relation.Registered,
                    Expected: true,
                    Eligible: true
                ))
        );

    public FakeClock Clock { get; } = new();
    public MemoryHub Database { get; } = new();
    public IGrainFactory Grains => _silo!.Grains;

    public static readonly Actor Secretary = Actor("m-secretary", new Office(Role.Secretary, "b-1", "/b-1/"));

    public static async Task<ModelHub> StartAsync()
    {
        var hub = new ModelHub();
        hub._silo = await TestSilo.StartAsync(hub.Clock, services =>
            services
                .AddNoVotes()
                .AddSingleton<IGatheringStore>(hub.Database)
                .AddSingleton<ILedgerStore>(hub.Database)
                .AddSingleton<IJournal>(hub.Database)
                .AddSingleton<HubCalendar>()
                .AddSingleton(Options.Create(new RoomOptions { MemberRate = 0, RoomRate = 0 }))
        );
        return hub;
    }

    public static Actor Actor(string member, params Office[] offices) =>
        new(member, "名" + member, Category.Full, Relation.Registered, "b-1", "/b-1/", offices);

    /// <summary>Opens a gathering of everyone; answers its id.</summary>
    public async Task<string> OpenAsync(string id)
    {
        var now = Clock.GetUtcNow();
        var info = new GatheringInfo(
            id,
            "b-1",
            "/b-1/",
            "一支部",
            true,
            GatheringType.Flash,
            "主题",
            false,
            Secretary.Member,
            Secretary.Name,
            now,
            now
        );
        Assert.Null(
            (await Grains.GetGrain<IGatheringGrain>(id).Summon(Secretary, info, TimeSpan.FromMinutes(60))).Refusal
        );
        return id;
    }

    public ValueTask DisposeAsync() => _silo!.DisposeAsync();
}

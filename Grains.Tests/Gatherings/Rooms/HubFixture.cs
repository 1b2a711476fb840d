using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage.Journal;

namespace Grains.Tests.Gatherings;

/// <summary>The hub's grains over a database in memory and a clock that tests move.</summary>
public sealed class HubFixture : IAsyncLifetime
{
    internal MemoryHub Database { get; } = new();
    internal FakeClock Clock { get; } = new();
    internal RoomOptions Options { get; } = new() { MemberRate = 0, RoomRate = 0 };

    private void AddServices(IServiceCollection services)
    {
        services
            .AddSingleton<IGatheringStore>(Database)
            .AddSingleton<ILedgerStore>(Database)
            .AddSingleton<IJournal>(Database);
        services.AddSingleton<HubCalendar>().AddNoVotes();
        services.AddSingleton(Microsoft.Extensions.Options.Options.Create(Options));
    }

    private TestSilo? _silo;

    internal IGrainFactory Grains => _silo!.Grains;

    public async Task InitializeAsync() => _silo = await TestSilo.StartAsync(Clock, AddServices);

    public async Task DisposeAsync() => await _silo!.DisposeAsync();

    internal static Actor Actor(string member, params Office[] offices) =>
        new(member, "名" + member, Category.Full, Relation.Registered, "b-1", "/b-0/b-1/", offices);

    internal static readonly Actor Secretary = Actor("m-secretary", new Office(Role.Secretary, "b-1", "/b-0/b-1/"));
}

using System.Text.Json;
using Grains.Gatherings;
using Platform.Core;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

/// <summary>What the screen in the hall is told, and what it never is.</summary>
[Trait("Database", "Both")]
public sealed class HallTests(HubServer hub) : IClassFixture<HubServer>
{
    private const string Said = "只对在座的人说";

    private async Task<JsonElement> LookAsync(string gathering)
    {
        using var officer = await hub.SignInAsync(Tenant.Officer);
        return (await officer.GetAsync($"/api/gatherings/{gathering}/hall")).Json;
    }

    [Fact]
    public async Task It_names_the_speaker_and_nobody_else_who_is_here()
    {
        var id = await hub.OpenAsync("旺季夜班");
        var (officer, member, spare) = (
            await hub.ActorAsync(Tenant.Officer),
            await hub.ActorAsync(Tenant.Member),
            await hub.ActorAsync(Tenant.NonRegistered)
        );
        await hub.SubmitAsync(
            id,
            new Enter(officer, "d-1"),
            new Enter(member, "d-2"),
            new Enter(spare, "d-3"),
            new Post(spare, "c-1", Said, null, null),
            new RaiseHand(member, Order: false),
            new GiveFloor(officer, ""),
            new RaiseHand(spare, Order: false)
        );

        var hall = await LookAsync(id);

        Assert.Equal(Tenant.Member.Name, hall.GetProperty("speaker").GetProperty("name").GetString());
        Assert.Equal(3, hall.GetProperty("seats").GetProperty("here").GetInt32());
        Assert.All(
            Tenant
                .People.Where(static it => it != Tenant.Member)
                .Select(static it => it.Name)
                .Concat(Tenant.People.Select(static it => it.Id))
                .Append(Said),
            secret => Assert.DoesNotContain(secret, hall.ToString(), StringComparison.Ordinal)
        );
    }

    [Theory]
    [InlineData(false, Electorate.Everyone, true)]
    [InlineData(true, Electorate.Everyone, false)]
    public async Task Only_a_named_opinion_poll_shows_its_result_while_it_runs(
        bool anonymous,
        Electorate electorate,
        bool told
    )
    {
        var id = await hub.OpenAsync("表决");
        var (officer, member) = (await hub.ActorAsync(Tenant.Officer), await hub.ActorAsync(Tenant.Member));
        await hub.SubmitAsync(
            id,
            new Enter(member, "d-1"),
            new Enter(officer, "d-2"),
            new PreparePoll(officer, new PollForm("p-1", "先改哪一项", ["分道", "照明"], 1, anonymous, electorate)),
            new OpenPoll(officer, "p-1"),
            new Vote(member, "p-1", "b-1", [1])
        );

        var poll = (await LookAsync(id)).GetProperty("poll");

        Assert.Equal(told, poll.TryGetProperty("counts", out _));
    }
}

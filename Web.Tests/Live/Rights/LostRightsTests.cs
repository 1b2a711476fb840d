using System.Net;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Modules.Meetings;
using Platform.Core;
using Platform.Organisation;
using Platform.Storage;
using Web.Live;
using Web.Tests.Gatherings;
using Web.Tests.Support;

namespace Web.Tests.Live;

/// <summary>Rights are withdrawn in the database alone, as another program would do it, and one check must follow.</summary>
[Trait("Database", "Both")]
public sealed class LostRightsTests(TwoNodes nodes) : IClassFixture<TwoNodes>
{
    private const string SeatNotice = "\"kind\":\"seat\"";
    private const string ChatNotice = "\"kind\":\"chat\"";

    public static TheoryData<string> Subscribing { get; } =
    ["Hello", "Join", "Watch", "WatchRoster", "WatchBranch", "WatchParticipation", "WatchItem", "Listen"];

    private HubServer Hub => nodes.Hub;
    private HubDatabase Database => Hub.Services.GetRequiredService<HubDatabase>();

    [Fact]
    public void Every_subscribing_method_is_tried()
    {
        string[] verbs = ["Hello", "Join", "Watch", "Listen", "Follow", "Subscribe"];
        var methods = typeof(ActivityHub)
            .GetMethods()
            .Select(static it => it.Name)
            // It seconds an opinion, and starts no feed.
            .Where(static name => name != nameof(ActivityHub.JoinOpinion))
            .Where(name => verbs.Any(verb => name.StartsWith(verb, StringComparison.Ordinal)));

        // The only right that WatchPages takes is a session, which has a test of its own here.
        // WatchUnits carries no words, and OwnUnitTests withdraws its right.
        Assert.Equal(Subscribing.Append<string>("WatchPages").Append("WatchUnits").Order(), methods.Order());
    }

    [Theory, MemberData(nameof(Subscribing))]
    public async Task A_feed_stops_on_every_node_when_its_right_is_withdrawn(string method)
    {
        var node = nodes.Second;
        var (room, officer) = (await OpenWithVoiceAsync(), await OfficerFromElsewhereAsync());
        var item = method == "WatchItem" ? await Hub.PublishItemAsync() : "";
        await using var losing = await Subscriber.ConnectAsync(Hub, officer, node.Origin);
        await using var keeping = await Subscriber.ConnectAsync(Hub, Tenant.Officer, node.Origin);
        await SubscribeAsync(losing, method, room, item);
        await SubscribeAsync(keeping, method, room, item);
        await FeedAsync(keeping, method, room, item, "before-end", heardBy: losing);

        await EndOfficesAsync(officer, node.Services);
        if (method is "Join" or "Watch" or "WatchRoster" or "Listen")
        {
            await losing.HearAsync(SeatNotice);
            Assert.Equal("gathering.not-inside", await losing.AskAsync("Replay", room, 0, 10));
        }

        var secret = await FeedAsync(keeping, method, room, item, "after-that", heardBy: keeping);
        await losing.AssertNotHeardAsync(secret);
    }

    [Fact]
    public async Task A_watcher_of_pages_is_sent_off_with_the_session()
    {
        var member = await Hub.AddMemberAsync();
        await using var page = await ConnectAsync(member);
        await page.DoAsync("WatchPages", true);

        await Database.Execute($"delete from session where member = {member.Id}");

        await page.HearAsync("signed-out");
    }

    [Fact]
    public async Task A_former_officer_on_the_roster_keeps_the_seat_and_loses_orders_reasons_and_microphone()
    {
        var officer = await Hub.AddMemberAsync();
        await AppointAsync(officer, Tenant.Branch);
        var room = await OpenWithVoiceAsync();
        await using var losing = await ConnectAsync(officer);
        await using var keeping = await ConnectAsync(Tenant.Officer);
        await SubscribeAsync(losing, "WatchRoster", room);
        await SubscribeAsync(keeping, "WatchRoster", room);
        await losing.DoAsync("Listen", room, "silent");
        await losing.DoAsync("OpenMicrophone", room, "t-1", false);
        await losing.HearAsync("\"number\"");

        await EndOfficesAsync(officer, Hub.Services);

        Assert.Equal("right.officer-only", await losing.AskAsync("Extend", room, 5));
        await losing.HearAsync("\"open\":[]");
        await FeedAsync(keeping, "WatchRoster", room, "", "in-hospital", heardBy: keeping);
        await keeping.DoAsync("Mute", room, Tenant.NonRegistered.Id, "off-topic");
        await FeedAsync(keeping, "Join", room, "", "for-everybody", heardBy: losing);
        await losing.AssertNotHeardAsync("in-hospital");
        await losing.AssertNotHeardAsync(Tenant.NonRegistered.Id);
    }

    [Fact]
    public async Task A_place_on_the_roster_of_somebody_who_was_sent_in_ends_with_the_office()
    {
        var (officer, room) = (await OfficerFromElsewhereAsync(), await Hub.OpenAsync());
        await using var losing = await ConnectAsync(officer);
        await SubscribeAsync(losing, "Join", room);

        await EndOfficesAsync(officer, Hub.Services);

        await losing.HearAsync(SeatNotice);
        Assert.Equal("request.not-found", await losing.AskAsync("Join", room, null, null));
        Assert.Null(await Hub.Services.GetRequiredService<GatheringAccess>().Open(room, officer.Id, default));
    }

    [Theory]
    [InlineData(GatheringType.BranchCommittee)]
    [InlineData(GatheringType.BranchMeeting)]
    [InlineData(GatheringType.Lesson)]
    public async Task A_meeting_stays_closed_to_somebody_who_lost_their_place_in_it_and_earlier_ones_stay_open(
        GatheringType type
    )
    {
        var (officer, chair) = (await OfficerFromElsewhereAsync(), await Hub.ActorAsync(Tenant.Officer));
        using var former = await Hub.SignInAsync(officer);
        var earlier = await MeetAsync();
        await Hub.SubmitAsync(earlier, new Close(chair));
        var later = await MeetAsync();

        await EndOfficesAsync(officer, Hub.Services);

        await Hub.SubmitAsync(later, new Post(chair, "c-2", $"@{officer.Name} 请回避", null, null));
        Assert.DoesNotContain($"{later}/", (await former.GetAsync("/api/me/notices")).Text, StringComparison.Ordinal);
        await AssertReadsAsync(later, false);
        await Hub.SubmitAsync(later, new Close(chair));
        await AssertReadsAsync(later, false);
        await AssertReadsAsync(earlier, true);
        (await former.GetAsync($"/api/gatherings/{later}/mark")).Expect(HttpStatusCode.OK);

        async Task<string> MeetAsync()
        {
            var node = await Hub.Services.GetRequiredService<IOrganisationStore>().Node(Tenant.Branch, default);
            var blank = Hub.Services.GetRequiredService<Summoning>().BuildInfo(chair, node!, type);
            var info = blank with { Id = TestGatherings.NewId(), Topic = "研究工作", Guests = type.TakesGuests() };
            var grain = Hub.GrainFactory.GetGrain<IGatheringGrain>(info.Id);
            Assert.Null((await grain.Summon(chair, info, TimeSpan.FromMinutes(30))).Refusal);
            await Hub.SubmitAsync(info.Id, new Enter(chair, "d-1"), new Post(chair, "c-1", $"{type}", null, null));
            return info.Id;
        }

        async Task AssertReadsAsync(string room, bool may)
        {
            foreach (var part in new[] { "log", type.HoldsVotes() ? "votes" : "stage" })
            {
                (await former.GetAsync($"/api/gatherings/{room}/{part}")).Expect(
                    may ? HttpStatusCode.OK : HttpStatusCode.NotFound
                );
            }

            while (await Hub.Services.GetRequiredService<SearchIndex>().Follow()) { }
            var found = await former.PostAsync("/api/search", $$"""{"words":"{{type}}"}""");
            Assert.Equal(may, found.Expect(HttpStatusCode.OK).Text.Contains(room, StringComparison.Ordinal));
        }
    }

    [Fact]
    public async Task A_seat_in_a_meeting_that_has_just_closed_ends_with_the_office()
    {
        var (officer, room) = (await OfficerFromElsewhereAsync(), await Hub.OpenAsync());
        await using var losing = await ConnectAsync(officer);
        await SubscribeAsync(losing, "Join", room);
        await Hub.SubmitAsync(room, new Close(await Hub.ActorAsync(Tenant.Officer)));

        await EndOfficesAsync(officer, Hub.Services);

        await losing.HearAsync(SeatNotice);
        Assert.Equal("gathering.not-inside", await losing.AskAsync("Replay", room, 0, 10));
    }

    [Fact]
    public async Task A_stand_in_takes_over_at_once_from_a_chair_whose_office_has_ended()
    {
        var (secretary, room) = (await Hub.AddSecretaryAsync(), TestGatherings.NewId());
        var chair = await Hub.ActorAsync(secretary);
        var node = await Hub.Services.GetRequiredService<IOrganisationStore>().Node(secretary.Node, default);
        var blank = Hub.Services.GetRequiredService<Summoning>().BuildInfo(chair, node!, GatheringType.BranchMeeting);
        var grain = Hub.GrainFactory.GetGrain<IGatheringGrain>(room);
        await grain.Summon(chair, blank with { Id = room, Topic = "研究工作" }, TimeSpan.FromMinutes(30));
        await Hub.SubmitAsync(room, new Enter(chair, "d-1"));
        var standIn = await Hub.ActorAsync(Tenant.Member) with
        {
            Offices = [new Office(Role.Deputy, node!.Id, node.Path) { StandsIn = true }],
        };
        Assert.Equal("chair.here", (await grain.Submit("test", [new PassChair(standIn, standIn)]))[0].Refusal?.Rule);

        await EndOfficesAsync(secretary, Hub.Services);

        await Hub.SubmitAsync(room, new PassChair(standIn, standIn));
        var after = await Hub
            .Services.GetRequiredService<GatheringAccess>()
            .Open(room, Tenant.OfficerAbove.Id, default);
        Assert.Equal(standIn.Member, after!.Gathering.Terms.Proceedings.Chair?.Member);
        Assert.Equal([NamedPerson.From(chair)], after.Gathering.Terms.Proceedings.FormerChairs);
    }

    [Fact]
    public async Task A_term_that_runs_out_ends_the_seat()
    {
        var (room, officer) = (await Hub.OpenAsync(), await OfficerFromElsewhereAsync());
        await using var losing = await ConnectAsync(officer);
        await SubscribeAsync(losing, "Join", room);
        await Database.Execute(
            $"update office set until = {Hub.Clock.GetUtcNow().AddSeconds(20)} where member = {officer.Id}"
        );
        await CheckAsync(Hub.Services);

        Hub.Clock.Advance(TimeSpan.FromSeconds(20));

        await losing.HearAsync(SeatNotice);
        Assert.Equal("gathering.not-inside", await losing.AskAsync("Replay", room, 0, 10));
    }

    [Fact]
    public async Task A_replaced_minute_taker_from_elsewhere_loses_the_seat()
    {
        var (room, chair) = (await Hub.OpenAsync(), await Hub.ActorAsync(Tenant.Officer));
        await Hub.SubmitAsync(room, new NameRecorder(chair, new NamedPerson(Tenant.OffRoster.Id, "记录人")));
        await using var losing = await ConnectAsync(Tenant.OffRoster);
        await SubscribeAsync(losing, "Join", room);

        await Hub.SubmitAsync(room, new NameRecorder(chair, null));

        await losing.HearAsync(SeatNotice);
        Assert.Equal("gathering.not-inside", await losing.AskAsync("Replay", room, 0, 10));
    }

    [Fact]
    public async Task A_visit_to_a_group_ends_with_the_office()
    {
        var (hall, officer) = (await Hub.OpenAsync(), await OfficerFromElsewhereAsync());
        await Hub.SubmitAsync(hall, new Enter(await Hub.ActorAsync(Tenant.NonRegistered), "d-1"));
        var group = (
            await StageFixture.SetAsync(Hub, static it => it == "/breakouts", () => Task.FromResult(hall))
        ).Group;
        await using var losing = await ConnectAsync(officer);
        await SubscribeAsync(losing, "Join", group);

        await EndOfficesAsync(officer, Hub.Services);

        await losing.HearAsync(ChatNotice);
        Assert.Equal("request.not-found", await losing.AskAsync("Join", group, null, null));
    }

    [Fact]
    public async Task Who_leaves_a_branch_loses_its_chat_although_nobody_writes()
    {
        var (chat, member) = (RoomId.OfChat(Tenant.Branch), await Hub.AddMemberAsync());
        await using var losing = await ConnectAsync(member);
        await SubscribeAsync(losing, "Join", chat);

        await Database.Execute($"update membership set until = {Hub.Clock.GetUtcNow()} where member = {member.Id}");

        await losing.HearAsync(ChatNotice);
        Assert.Equal("gathering.not-inside", await losing.AskAsync("Replay", chat, 0, 10));
    }

    [Fact]
    public async Task A_branch_that_is_moved_takes_its_meeting_away_from_the_officers_above()
    {
        var (secretary, room) = (await Hub.AddSecretaryAsync(), TestGatherings.NewId());
        await MoveAsync($"/{Tenant.Root}/{Tenant.Elsewhere}/{secretary.Node}/");
        using var caller = await Hub.SignInAsync(secretary);
        await caller.PostAsync("/api/gatherings", TestGatherings.Body(room, secretary.Node));
        await using var losing = await ConnectAsync(Tenant.OfficerElsewhere);
        await using var keeping = await ConnectAsync(secretary);
        await SubscribeAsync(losing, "Watch", room);
        await SubscribeAsync(keeping, "Watch", room);

        await MoveAsync($"/{Tenant.Root}/{secretary.Node}/");

        await losing.HearAsync(SeatNotice);
        await keeping.DoAsync("Extend", room, 5);
        await FeedAsync(keeping, "Join", room, "", "after-that", heardBy: keeping);
        await losing.AssertNotHeardAsync("after-that");

        async Task MoveAsync(string path)
        {
            await Database.Execute($"update gathering set node_path = {path} where id = {room}");
            await Database.Execute($"update node set path = {path} where id = {secretary.Node}");
            await CheckAsync(Hub.Services);
        }
    }

    private static Task CheckAsync(IServiceProvider node) => node.GetRequiredService<RightsWatch>().Check();

    private static async Task SubscribeAsync(Subscriber subscriber, string method, string room, string item = "")
    {
        if (method is "WatchRoster" or "Listen")
        {
            await subscriber.DoAsync("Join", room, null, null);
        }

        object?[] arguments = method switch
        {
            "Hello" => [new { }],
            "Join" or "Watch" => [room, null, null],
            "WatchRoster" => [room, true],
            "WatchBranch" or "WatchParticipation" => [Tenant.Branch, true],
            "WatchItem" => [item, true],
            _ => [room, "text"],
        };
        await subscriber.DoAsync(method, arguments);
    }

    /// <summary>Puts words into the method's feed, waits until they are heard, and returns them as they are sent.</summary>
    private async Task<string> FeedAsync(
        Subscriber secretary,
        string method,
        string room,
        string item,
        string words,
        Subscriber heardBy
    )
    {
        if (method == "Listen")
        {
            var number = (await secretary.DoAsync("OpenMicrophone", room, "t-1", false)).GetProperty("seq").GetInt32();
            byte[] packet = [(byte)(number >> 8), (byte)number, 0, 0, 10, .. words.Select(static it => (byte)it)];
            var sent = Convert.ToBase64String(packet[6..]);
            await Speaking.UntilHeardAsync(
                () => secretary.DoAsync("Sound", Convert.ToBase64String(packet)),
                heardBy.HearAsync(sent)
            );
            return sent;
        }

        await (
            method switch
            {
                "Hello" or "WatchParticipation" => Hub.OpenAsync(words),
                "WatchRoster" => secretary.DoAsync("Excuse", room, Tenant.Member.Id, words),
                "WatchBranch" => Hub
                    .GrainFactory.GetGrain<IBranchGrain>(Tenant.Branch)
                    .QueueNotice(new Notice("desk", words)),
                _ => (Task)
                    secretary.DoAsync("Post", item.Length > 0 ? item : room, new { clientId = words, text = words }),
            }
        );
        await heardBy.HearAsync(words);
        return words;
    }

    private Task<Subscriber> ConnectAsync(Person person) => Subscriber.ConnectAsync(Hub, person, Hub.Origin);

    private async Task<string> OpenWithVoiceAsync()
    {
        var room = await Hub.OpenAsync();
        await Hub.SubmitAsync(room, new SetVoice(await Hub.ActorAsync(Tenant.Officer), VoiceMode.Turns));
        return room;
    }

    /// <summary>Of another branch, and on the roster of no meeting that is open already.</summary>
    private async Task<Person> OfficerFromElsewhereAsync()
    {
        var person = await Hub.AddSecretaryAsync();
        await AppointAsync(person, Tenant.Branch);
        return person;
    }

    private Task<int> AppointAsync(Person person, string node) =>
        Database.Execute(
            $"insert into office (member, node, role, since) values ({person.Id}, {node}, {Role.Deputy}, 0)"
        );

    private async Task EndOfficesAsync(Person person, IServiceProvider node)
    {
        await CheckAsync(node);
        await Database.Execute($"update office set until = 1, ended_at = 1 where member = {person.Id}");
        await CheckAsync(node);
    }
}

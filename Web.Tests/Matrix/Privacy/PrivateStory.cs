using System.Text.Json;
using System.Text.Json.Nodes;
using Demo.Seed;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Http;
using Platform.Organisation;
using Platform.Storage;
using Platform.Storage.Journal;
using Web.Tests.Browser;
using Web.Tests.Organisation;
using Web.Tests.Support;

namespace Web.Tests.Matrix;

/// <summary>
/// The demo, in which a member has written private texts, kept two records and handed on a line of the 整改清单.
/// </summary>
internal sealed class PrivateStory(HubServer hub, Dictionary<string, string> people, string branch) : IAsyncDisposable
{
    private const string Review = Sightings.Marker + "A";
    private const string Talk = Sightings.Marker + "B";
    private const string Question = Sightings.Marker + "C";
    private const string Conflict = Sightings.Marker + "D";
    private const string Draft = Sightings.Marker + "E";
    private const string LifeMeeting = Sightings.Marker + "F";

    private readonly List<string> _gatherings = [];
    private string _consultation = "";

    public HubServer Hub => hub;

    public string Branch => branch;

    public Onlooker[] Readers =>
        [
            new("officer", Secretary, SeenBy.BranchOfficers) { MayRead = [Review, Talk, Question, LifeMeeting] },
            new("officer-above", people[DemoTenant.HeadquartersSecretary], SeenBy.OfficersAbove),
            new("officer-elsewhere", people["secretary of the branch beside it 相邻支部书记"], SeenBy.Everybody),
            new("finance", people["finance officer of the headquarters 财务"], SeenBy.Finance),
            new("member", Member, SeenBy.Participants)
            {
                MayRead = [Review, Talk, Question, Conflict, Draft, LifeMeeting],
            },
            new("non-registered", people["member, not registered 非在册"], SeenBy.Participants),
        ];

    private string Member => people[DemoTenant.RegisteredMember];

    private string Secretary => people[DemoTenant.BranchSecretary];

    private HubDatabase Database => hub.Services.GetRequiredService<HubDatabase>();

    private int Year => ClosingYear.On(HubCalendar.Usual.DateOf(hub.Clock.GetUtcNow()));

    public static async Task<PrivateStory> TellAsync()
    {
        var hub = new HubServer { Restore = DemoData.CopyAsync };
        hub.Clock.Advance(TestDate.Now - hub.Clock.GetUtcNow());
        await hub.InitializeAsync();
        var database = hub.Services.GetRequiredService<HubDatabase>();
        await database.Execute($"update credential set hash = {QuickHash.Of(Person.Password)}");
        var people = new Dictionary<string, string>();
        foreach (var line in await File.ReadAllLinesAsync(Path.Combine(hub.Storage.Data, "demo-sign-ins.txt")))
        {
            var cells = line.Split('\t');
            people[cells[0]] = (await database.First<string>($"select id from member where number = {cells[1]}"))!;
        }

        var branch = await database.First<string>(
            $"select node from office where member = {people[DemoTenant.BranchSecretary]} and role = 'Secretary' and node like 'b-%'"
        );
        var story = new PrivateStory(hub, people, branch!);
        await story.WritePrivateTextsAsync();
        await story.KeepRecordsAsync();
        return story;
    }

    /// <summary>The story's own objects, which the stored ids need not include.</summary>
    public IEnumerable<string> AddressesOf(string route)
    {
        IEnumerable<string> ids = route.Split('/') switch
        {
            [_, _, "gatherings", "{id}", ..] => _gatherings,
            [_, _, "consultations", "{id}", ..] => [_consultation],
            [_, _, "members", "{id}", ..] => [Member],
            _ => [],
        };
        return ids.Select(id => route.Replace("{id}", id, StringComparison.Ordinal))
            .Where(static it => !it.Contains('{'));
    }

    public async Task<HubCaller> SignInAsync(string member)
    {
        var caller = hub.Anonymous();
        await caller.SignInAsync(
            (await Database.First<string>($"select number from member where id = {member}"))!,
            Person.Password
        );
        return caller;
    }

    /// <summary>The secretary above issues a code, and somebody sets a password with it.</summary>
    public async Task IssueCodeAsync(string member)
    {
        hub.Clock.Advance(TimeSpan.FromSeconds(1));
        var record = new AuditWrite(
            hub.Clock.Now(),
            people[DemoTenant.HeadquartersSecretary],
            AccountActions.Code,
            member,
            ""
        );
        await hub
            .Services.GetRequiredService<AccountService>()
            .Reset(member, QuickHash.Of(Person.Password), record, default);
        await Database.Execute($"update credential set must_change = 0 where member = {member}");
    }

    public async ValueTask DisposeAsync() => await hub.DisposeAsync();

    private async Task WritePrivateTextsAsync()
    {
        await PostAsync(Member, "/api/me/self-review", new { year = Year, text = Review });
        await PostAsync(Secretary, $"/api/nodes/{branch}/talks", new { member = Member, note = Talk });
        await PostAsync(Member, "/api/me/privacy", new { audience = "nobody", conflicts = new[] { Conflict } });
        _consultation = Moves.NewId("q-");
        await PostAsync(
            Member,
            "/api/consultations",
            new
            {
                id = _consultation,
                topic = "dues",
                subject = "请教",
                clientId = "c-1",
                text = Question,
            }
        );
        await PostAsync(Member, "/api/me/own/drafts", new { place = _consultation, text = Draft });
        await MeetAsync("organisationalLife", LifeMeeting);
    }

    private async Task KeepRecordsAsync()
    {
        var line = new
        {
            year = Year,
            problem = "学习不深",
            measure = "每月一课",
            member = Member,
            due = $"{Year + 1}-06-30",
        };
        var id = (await PostAsync(Secretary, $"/api/nodes/{branch}/rectifications", line)).Text("id");
        await PostAsync(
            Secretary,
            $"/api/rectifications/{id}/correct",
            new
            {
                line.problem,
                line.measure,
                member = Secretary,
                line.due,
                reason = "换人负责",
                was = new { line.member },
            }
        );
        await MeetAsync("lesson", "同意");

        var entry = new
        {
            type = "lesson",
            topic = "党史学习",
            heldAt = hub.Clock.GetUtcNow().AddDays(-2).ToUnixTimeMilliseconds(),
            minutes = 30,
            present = new[] { Secretary, Member },
        };
        var typed = (await PostAsync(Secretary, $"/api/nodes/{branch}/backfills", entry)).Text("meeting");
        var name = (await hub.Services.GetRequiredService<IOrganisationStore>().Actor(Member, default))!.Name;
        foreach (var key in new[] { "lecturer", "speaker/0/s1" })
        {
            await PostAsync(
                Secretary,
                $"/api/gatherings/{typed}/record",
                new
                {
                    key,
                    text = name,
                    was = "",
                }
            );
        }

        await PostAsync(Secretary, $"/api/gatherings/{typed}/minutes", new { version = 1 });
        _gatherings.Add(typed);
    }

    /// <summary>A meeting in which the member speaks and keeps the record.</summary>
    private async Task MeetAsync(string type, string said)
    {
        var (id, organisation) = (TestGatherings.NewId(), hub.Services.GetRequiredService<IOrganisationStore>());
        await PostAsync(
            Secretary,
            "/api/gatherings",
            new
            {
                id,
                node = branch,
                subtree = false,
                type,
                topic = "学习",
                recorder = Member,
            }
        );
        var (secretary, member) = (
            (await organisation.Actor(Secretary, default))!,
            (await organisation.Actor(Member, default))!
        );
        var answers = await hub.SubmitAsync(
            id,
            new Enter(secretary, "d-1"),
            new Enter(member, "d-2"),
            new Post(member, "c-1", said, null, null),
            new Close(secretary)
        );
        Assert.All(answers, static it => Assert.Null(it.Refusal));
        await PostAsync(Secretary, $"/api/gatherings/{id}/minutes", new { version = 1 });
        _gatherings.Add(id);
    }

    private async Task<JsonElement> PostAsync(string member, string path, object body)
    {
        using var caller = await SignInAsync(member);
        var json = JsonSerializer.SerializeToNode(body)!;
        json["requestId"] = JsonValue.Create(Moves.Request());
        var reply = await caller.PostAsync(path, json.ToJsonString());
        Assert.True((int)reply.Status < 300, $"{path}: {reply.Text}");
        return reply.Bytes is [] ? default : reply.Json;
    }
}

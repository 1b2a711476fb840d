using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Platform.Core;
using Platform.Storage;
using Testing;
using Web.Tests.Live;
using Web.Tests.Support;

namespace Web.Tests.Organisation;

[Trait("Database", "Both")]
public sealed class ShownPeopleTests(HubServer hub) : IClassFixture<HubServer>
{
    private HubDatabase Database => hub.Services.GetRequiredService<HubDatabase>();

    private int Year => ClosingYear.On(HubCalendar.Usual.DateOf(hub.Clock.GetUtcNow()));

    [Fact]
    public async Task A_history_holds_its_earlier_holder_by_id_and_a_name_that_an_earlier_release_stored_is_withheld_too()
    {
        var secretary = await hub.AddSecretaryAsync();
        var hider = await HiderAsync(secretary, "孙秀兰");
        var path = $"/api/nodes/{secretary.Node}/rectifications";
        var id = (await hub.DoAsync(secretary, path, Line(hider))).Json.Text("id");
        await hub.DoAsync(secretary, $"/api/rectifications/{id}/correct", Line(secretary));
        Assert.DoesNotContain(
            "孙秀兰",
            await Database.First<string>($"select was from amendment where subject = {id}"),
            StringComparison.Ordinal
        );
        await ExpectWithheldAsync();

        await Database.Execute(
            $"update amendment set was = was || ' · 孙秀兰', was_member = null where subject = {id}"
        );

        await ExpectWithheldAsync();

        object Line(Person holder) =>
            new
            {
                requestId = Moves.Request(),
                year = Year,
                problem = "学习不深",
                measure = "每月一课",
                member = holder.Id,
                due = $"{Year + 1}-06-30",
                reason = "换人负责",
            };

        async Task ExpectWithheldAsync()
        {
            Assert.EndsWith(" · 孙秀兰", await WasAsync(secretary), StringComparison.Ordinal);
            Assert.EndsWith($" · {Privacy.Withheld}", await WasAsync(Tenant.OfficerAbove), StringComparison.Ordinal);
        }

        async Task<string> WasAsync(Person reader) =>
            (await hub.ReadAsync(reader, $"{path}?year={Year}"))
                .GetProperty("lines")[0]
                .GetProperty("amendments")[0]
                .Text("was");
    }

    [Fact]
    public async Task A_name_typed_into_a_signed_record_is_withheld_from_above_and_the_signed_text_stays()
    {
        var secretary = await hub.AddSecretaryAsync();
        var hider = await HiderAsync(secretary, "周明");
        var other = await hub.AddMemberAsync(secretary.Node);
        await Database.Execute($"update member set name = '周明东' where id = {other.Id}");
        var meeting = await hub.HoldAsync(secretary, "lesson", "党史学习", secretary, hider, other);
        await hub.DoAsync(
            secretary,
            $"/api/gatherings/{meeting}/record",
            new
            {
                requestId = Moves.Request(),
                key = "recorder",
                text = "周明、周明东",
                was = "",
            }
        );
        await hub.SignAsync(secretary, meeting);
        var path = $"/api/gatherings/{meeting}/minutes";
        var signed = $"{await hub.ReadAsync(secretary, path)}";

        var above = $"{await hub.ReadAsync(Tenant.OfficerAbove, path)}";
        using var file = await WordFile.GetAsync(hub, Tenant.OfficerAbove, $"{path}.docx");

        Assert.All([above, file.Text], static text =>
        {
            Assert.Contains($"{Privacy.Withheld}、周明东", text, StringComparison.Ordinal);
            Assert.DoesNotMatch("周明(?!东)", text);
        });
        Assert.Contains("周明、周明东", signed, StringComparison.Ordinal);
        Assert.Equal(signed, $"{await hub.ReadAsync(secretary, path)}");
    }

    [Fact]
    public async Task A_live_room_names_a_hidden_recorder_to_its_people_and_not_to_the_level_above()
    {
        var secretary = await hub.AddSecretaryAsync();
        var (first, second) = (await HiderAsync(secretary, "隐无踪"), await HiderAsync(secretary, "隐无影"));
        var (id, chair) = (TestGatherings.NewId(), await hub.ActorAsync(secretary));
        await hub.DoAsync(
            secretary,
            "/api/gatherings",
            new
            {
                id,
                node = secretary.Node,
                subtree = true,
                type = "lesson",
                topic = "学习",
                recorder = first.Id,
            }
        );
        await using var own = await RoomClient.EnterAsync(hub, secretary, id);
        await using var above = await RoomClient.EnterAsync(hub, Tenant.OfficerAbove, id);

        await hub.SubmitAsync(id, new NameRecorder(chair, new NamedPerson(second.Id, "隐无影")));
        var said = (await own.PostAsync("c-1", "开始")).GetProperty("seq").GetInt64();
        await Task.WhenAll(own.FollowToAsync(said), above.FollowToAsync(said));

        Assert.Equal(["隐无踪", "隐无影"], await RecordersAsync(own));
        Assert.Equal([Privacy.Withheld], await RecordersAsync(above));

        async Task<IEnumerable<string>> RecordersAsync(RoomClient client) =>
            client
                .Snapshots.Concat(client.Entries)
                .Concat((await client.Hub.Ask("Replay", id, 0, 100)).GetProperty("entries").EnumerateArray())
                .Where(static it => it.TryGetProperty("proceedings", out _))
                .Select(static it => it.GetProperty("proceedings").GetProperty("recorder").Text("name"))
                .Distinct();
    }

    [Fact]
    public async Task A_namesake_has_the_same_words_on_pages_and_in_files_and_a_group_comes_with_its_branch()
    {
        var branch = await GroupedBranch.AddAsync(hub);
        var meeting = await hub.HoldAsync(
            branch.Secretary with
            {
                Node = branch.Id,
            },
            "lesson",
            "党史学习",
            branch.First,
            branch.Second
        );

        foreach (var reader in new[] { branch.Secretary, branch.Colleague, branch.Second, Tenant.OfficerAbove })
        {
            var hints = await hub.ReadAsync(reader, $"/api/namesakes?members={branch.First.Id}");
            Assert.Contains($"\"unit\":\"{branch.Name} · 第一党小组\"", $"{hints}", StringComparison.Ordinal);
        }

        foreach (var name in new[] { "minutes.docx", "sign-in.docx" })
        {
            using var file = await WordFile.GetAsync(hub, branch.Secretary, $"/api/gatherings/{meeting}/{name}");
            Assert.Contains($"张伟（{branch.Name} · 第一党小组）", file.Text, StringComparison.Ordinal);
            Assert.Contains($"张伟（{branch.Name} · 第二党小组）", file.Text, StringComparison.Ordinal);
        }
    }

    private async Task<Person> HiderAsync(Person secretary, string name)
    {
        var hider = await hub.AddMemberAsync(secretary.Node);
        await Database.Execute($"update member set name = {name} where id = {hider.Id}");
        await hub.DoAsync(
            hider,
            "/api/me/privacy",
            new
            {
                requestId = Moves.Request(),
                audience = "nobody",
                conflicts = Array.Empty<string>(),
            }
        );
        return hider;
    }
}

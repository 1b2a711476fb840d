using System.Text.Json;

namespace Bench.Releases;

/// <summary>
/// Plays a release's <see cref="Story"/> on a program, lets everybody try to read what it left, and goes on with what an
/// operator does. The release's own program gives the outcomes that are recorded; today's has to give the same.
/// </summary>
internal sealed class Replay(Release release, Installation hub, List<Player> people)
{
    private readonly Outcomes _outcomes = new();
    private readonly Contract _contract = release.ReadContract();

    private Player Head => people[Story.Head];

    /// <param name="records">The program is the release's own, so its export is kept.</param>
    public static async Task<Outcomes> RunAsync(Release release, Installation hub, bool records = false)
    {
        await using var cast = await Cast.StartAsync(hub);
        return await new Replay(release, hub, cast.People).RunAsync(records);
    }

    private async Task<Outcomes> RunAsync(bool records)
    {
        var story = new Story(people, _contract, _outcomes);
        var (committee, branch) = (story.Node(0), story.Node(1));
        _outcomes.Label(branch, "branch");
        var stored = (await story.PlayAsync()).Select(static it => it.Path).Distinct().ToList();
        foreach (var path in stored)
        {
            await _outcomes.NoteEachAsync($"read {path}", people, person => ReadAsync(person, path));
        }

        await OpenEveryPageAsync(branch);
        await UploadAheadAsync();
        if (records)
        {
            await File.WriteAllLinesAsync(release.ExportFile, await ExportAsync(branch));
        }

        await ImportExportAsync(committee);
        await ImportNamesakeAsync(branch);
        await ImportUnreadColumnAsync(branch);
        await RepeatMeetingsAsync(branch);
        _outcomes.Note("hub audit verify", $"exit {await hub.RunAsync("audit", "verify")}");
        return _outcomes;
    }

    private static async Task<string> ReadAsync(Player person, string path)
    {
        var (status, text) = await person.TryAsync(path);
        var found = Story.Said.Where(word =>
            text.Contains(word, StringComparison.Ordinal)
            || text.Contains(JsonEncodedText.Encode(word).Value, StringComparison.OrdinalIgnoreCase)
        );
        return string.Join(' ', found.Prepend($"{status}"));
    }

    /// <summary>Each read of the contract that needs no id, or only an organisation's.</summary>
    private async Task OpenEveryPageAsync(string branch)
    {
        Player[] readers = [Head, people[Story.Secretary], people[Story.Finance], people[Story.Member]];
        var paths =
            from term in _contract.Terms
            let words = term.Name.Split(' ')
            where words is ["GET", _]
            let path = words[1].Replace("/api/nodes/{}", $"/api/nodes/{branch}", StringComparison.Ordinal)
            where path.StartsWith("/api/", StringComparison.Ordinal) && !path.Contains('{', StringComparison.Ordinal)
            select path;
        foreach (var path in paths)
        {
            await _outcomes.NoteEachAsync($"open {path}", readers, async person =>
                $"{(await person.TryAsync(path)).Status}"
            );
        }
    }

    private async Task UploadAheadAsync()
    {
        using var form = new MultipartFormDataContent
        {
            { new ByteArrayContent(Story.Picture()), "picture", "picture" },
        };
        var (status, _) = await people[Story.Member]
            .TryAsync($"/api/media?consultation={Story.Id("q", "later")}", form);
        _outcomes.Note("upload before its consultation", $"{status}");
    }

    /// <summary>The release's export of the branch comes back as another branch with other people.</summary>
    private async Task ImportExportAsync(string committee)
    {
        var lines = File.ReadLines(release.ExportFile)
            .Select(static line =>
                line.Replace("青禾", "白露", StringComparison.Ordinal)
                    .Replace(",党员", ",同志", StringComparison.Ordinal)
                    // The committee has one already.
                    .Replace("远山党委书记", "", StringComparison.Ordinal)
            );
        var (exit, _) = await hub.ImportAsync(lines);
        var offices = (await Head.GetAsync($"/api/nodes/{committee}/offices"))["running"]!.AsArray();
        NoteImport("of its export", exit, offices.Select(static it => $"{it!["name"]} {it["role"]}"));
    }

    private async Task ImportNamesakeAsync(string branch)
    {
        var name = people[Story.Member].Name;
        var (exit, _) = await hub.ImportAsync([
            "组织路径,姓名,类别,入党日期",
            $"远山党委/青禾党支部,{name},正式党员,2020-07-01",
        ]);
        var rows = (await ExportAsync(branch)).Select(static line => line.Split(','));
        NoteImport("of a namesake", exit, rows.Where(cells => cells[1] == name).Select(static cells => cells[4]));
    }

    private async Task ImportUnreadColumnAsync(string branch)
    {
        string[] names = ["林望舒", "沈砚"];
        var (exit, _) = await hub.ImportAsync([
            "组织路径,姓名,类别,入党日期,门禁卡",
            $"远山党委/青禾党支部,{names[0]},正式党员,2020-07-01,正常",
            $"远山党委/青禾党支部,{names[1]},正式党员,2020-07-01,停用",
        ]);
        var stored = (await ExportAsync(branch)).Select(static line => line.Split(',')[1]);
        NoteImport("of a member whose 门禁卡 says 停用", exit, stored.Intersect(names));
    }

    /// <summary>Each series begins in the next January, and its second meeting tells its topic.</summary>
    private async Task RepeatMeetingsAsync(string branch)
    {
        if (_contract["POST /api/gatherings/{}/series"] is null)
        {
            return;
        }

        var secretary = people[Story.Secretary];
        var first = new DateTimeOffset(TestDate.Now.Year + 1, 1, 12, 14, 0, 0, TimeSpan.FromHours(8));
        first = first.AddYears(-1) > TestDate.Now.AddDays(1) ? first.AddYears(-1) : first;
        foreach (var (nth, topic) in ((string[])["学习1月全会精神", "1月主题党日"]).Index())
        {
            var id = Story.Id("g", $"series{nth}");
            await secretary.PostAsync(
                "/api/gatherings",
                new
                {
                    id,
                    node = branch,
                    subtree = true,
                    type = "branchMeeting",
                    topic,
                    opensAt = first.AddDays(nth).ToUnixTimeMilliseconds(),
                }
            );
            await secretary.PostAsync(
                $"/api/gatherings/{id}/series",
                new
                {
                    requestId = Story.Id("r", $"series{nth}"),
                    every = "monthly",
                    times = 2,
                }
            );
            var second = (await secretary.GetAsync($"/api/gatherings/{id}/plan"))["series"]!.AsArray()[^1]!["id"];
            _outcomes.Note($"repeat {topic}", $"{(await secretary.GetAsync($"/api/gatherings/{second}"))["topic"]}");
        }
    }

    private void NoteImport(string what, int exit, IEnumerable<string> stored) =>
        _outcomes.Note($"hub import {what}", $"exit {exit}: {string.Join(", ", stored.Order(StringComparer.Ordinal))}");

    private async Task<string[]> ExportAsync(string node) =>
        (await Head.TryAsync($"/api/nodes/{node}/people.csv")).Text.Split(
            ['\r', '\n'],
            StringSplitOptions.RemoveEmptyEntries
        );
}

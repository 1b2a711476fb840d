using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Gatherings;

public sealed partial class MeetingRecordTests
{
    [Fact]
    public async Task A_large_meetings_names_come_in_pages_and_stay_whole_in_the_Word_file()
    {
        var (id, database) = (await Call(), hub.Services.GetRequiredService<HubDatabase>());
        await Come(id, Secretary, Member);
        await database.Execute(
            $"""
            insert into roster_line (gathering, member, name, unit, category, relation, expected, eligible)
            with recursive n (nth) as (select 1001 union all select nth + 1 from n where nth < 2200)
            select {id}, 'm-many' || nth, '工友' || nth, '', 'Full', 'Registered', 1, 1 from n
            """
        );
        await database.Execute(
            $"""
            insert into attendance_mark (gathering, member, inside, at)
            select gathering, member, 1, {Now} from roster_line where gathering = {id} and member like 'm-many1%'
            """
        );
        await CloseAndSign(id);
        var expected = await database.First<int>(
            $"select count(*) from roster_line where gathering = {id} and expected = 1"
        );

        foreach (var (reader, named) in new[] { (Member, 1_001), (Secretary, expected) })
        {
            var version = (await Read(reader, $"{id}/minutes", "versions"))[0];
            Assert.Equal(
                (named, 0),
                (version.GetProperty("annex").GetInt32(), version.GetProperty("people").GetArrayLength())
            );
            var (first, last) = (await Page(reader, 0), await Page(reader, 1_000));
            Assert.Equal((1_000, false), (first.GetProperty("next").GetInt32(), last.TryGetProperty("next", out _)));
            string[] names =
            [
                .. Texts(first.GetProperty("people"), "name"),
                .. Texts(last.GetProperty("people"), "name"),
            ];
            Assert.Equal(named, names.Length);
            Assert.Equal(
                reader == Member ? 999 : 1_200,
                names.Distinct().Count(static it => it.StartsWith("工友", StringComparison.Ordinal))
            );
        }

        var marks = new List<JsonElement>();
        foreach (var (after, hasNext) in new[] { (0, true), (1_000, false), (2_000, false) })
        {
            var page = (await Get(Secretary, $"{id}/record/marks?after={after}")).Expect(HttpStatusCode.OK).Json;
            Assert.Equal(hasNext, page.TryGetProperty("next", out _));
            marks.AddRange(page.GetProperty("lines").EnumerateArray());
        }

        Assert.Equal(expected, marks.Count);
        Assert.Equal(expected, marks.DistinctBy(static it => it.GetProperty("member").GetString()).Count());
        (await Get(Member, $"{id}/minutes/annex?version=1")).Expect(HttpStatusCode.NotFound);
        using var record = await WordFile.GetAsync(hub, Secretary, $"/api/gatherings/{id}/minutes.docx");
        Assert.Contains("工友1001", record.Text, StringComparison.Ordinal);
        Assert.Contains("工友2200", record.Text, StringComparison.Ordinal);

        async Task<JsonElement> Page(Person reader, int after) =>
            (await Get(reader, $"{id}/minutes/annex?version=2&after={after}")).Expect(HttpStatusCode.OK).Json;
    }
}

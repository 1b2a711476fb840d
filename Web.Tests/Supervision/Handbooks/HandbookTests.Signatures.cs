using Microsoft.Extensions.DependencyInjection;
using Platform.Storage;
using Web.Tests.Support;

namespace Web.Tests.Supervision;

/// <summary>A signed version stores everything that it prints.</summary>
public sealed partial class HandbookTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task No_correction_changes_the_page_or_the_Word_file_of_a_signed_record(bool enteredLate)
    {
        var secretary = await hub.AddSecretaryAsync();
        var people = new List<Person>();
        for (var i = 0; i < 5; i++)
        {
            people.Add(await hub.AddMemberAsync(secretary.Node));
        }

        var (above, node) = (Tenant.OfficerAbove, $"/api/nodes/{secretary.Node}");
        var earlier = await RecordAsync(2);
        var id = await RecordAsync(3);
        var signed = await PrintedAsync();
        Assert.Contains(people[0].Name, signed.Word, StringComparison.Ordinal);

        var today = $"{Today:O}";
        var joined = await hub
            .Services.GetRequiredService<HubDatabase>()
            .First<string>($"select coalesce(joined_on, '') from member where id = {people[1].Id}");
        (Person By, string Path, object Body)[] corrections =
        [
            (
                above,
                $"/api/members/{people[0].Id}/edit",
                new
                {
                    requestId = Moves.Request(),
                    name = "更正后",
                    was = new { name = people[0].Name },
                    reason = "录错了",
                }
            ),
            (
                above,
                $"/api/members/{people[1].Id}/edit",
                new
                {
                    requestId = Moves.Request(),
                    joined = $"{On(12, 1):O}",
                    was = new { joined },
                    reason = "录错了",
                }
            ),
            (
                above,
                $"/api/members/{people[2].Id}/edit",
                new
                {
                    requestId = Moves.Request(),
                    confirmed = today,
                    reason = "录错了",
                }
            ),
            (
                secretary,
                $"{node}/past-stays",
                new
                {
                    requestId = Moves.Request(),
                    member = people[3].Id,
                    lastDay = On(1, 20),
                    nextDay = On(9, 1),
                }
            ),
            (
                above,
                "/api/roster/end",
                new
                {
                    requestId = Moves.Request(),
                    members = new[] { people[4].Id },
                    why = "transferredOut",
                    day = today,
                    reason = "调离",
                }
            ),
            (
                above,
                $"/api/org/nodes/{secretary.Node}/rename",
                new { requestId = Moves.Request(), name = $"更名{secretary.Node[^6..]}支部" }
            ),
            (secretary, $"/api/gatherings/{earlier}/void", new { requestId = Moves.Request(), reason = "录重了" }),
        ];
        foreach (var (by, path, body) in corrections)
        {
            await hub.DoAsync(by, path, body);
            Assert.Equal(signed, await PrintedAsync());
        }

        Assert.Equal(enteredLate, (await Listed(secretary)).Contains(id));

        async Task<string> RecordAsync(int month)
        {
            if (enteredLate)
            {
                return await SignedLastYear(
                    secretary,
                    $"日期,类型,主持人,出席\n{On(month, 5):O},支部党员大会,{secretary.Name},全体"
                );
            }

            var held = await hub.HoldAsync(secretary, "branchMeeting", $"第{month}次大会", [secretary, .. people]);
            await hub.DoAsync(secretary, $"/api/gatherings/{held}/minutes", new { version = 1 });
            return held;
        }

        async Task<(string Page, string Word)> PrintedAsync()
        {
            var page = await hub.ReadAsync(secretary, $"/api/gatherings/{id}/minutes");
            using var word = await WordFile.GetAsync(hub, secretary, $"/api/gatherings/{id}/minutes.docx");
            return ($"{page.GetProperty("content")}{page.GetProperty("versions")}", word.Text);
        }
    }
}

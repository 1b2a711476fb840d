using System.Net;
using Grains.Gatherings;
using Microsoft.Extensions.DependencyInjection;
using Modules.Meetings;
using Platform.Core;
using Platform.Storage;

namespace Web.Tests.Gatherings;

/// <summary>What is left of a meeting as the years pass, and what a member can take back.</summary>
public sealed partial class MeetingRecordTests
{
    private RetentionJob Retention => hub.Services.GetRequiredService<RetentionJob>();

    [Fact]
    public async Task A_signed_record_with_a_latecomer_does_not_count_as_corrected_when_the_times_expire()
    {
        var id = await Call();
        await Pass(id, TimeSpan.FromMinutes(8));
        await Come(id, Member);
        await CloseAndSign(id);

        await Retention.Delete(DataKind.Attendance, Now.AddYears(1).AddDays(1));

        Assert.False(await hub.Services.GetRequiredService<MinutesRoll>().IsTimed(id));
        var people = (await Read(Secretary, $"{id}/minutes", "versions"))[0].GetProperty("people");
        Assert.Contains(people.EnumerateArray(), static it => it.GetProperty("late").GetBoolean());
        Assert.False((await Read(Secretary, $"{id}/minutes", "corrected")).GetBoolean());
    }

    [Fact]
    public async Task After_1_year_a_rooms_media_go_and_of_attendance_only_the_totals_stay()
    {
        var (id, store) = (await Call(), hub.Services.GetRequiredService<MediaStore>());
        var picture = await store.SaveAsync(
            new NewMedia(Member.Id, id, MediaPurpose.Original, null, "image/png", 1, 1),
            new MemoryStream([1])
        );
        await Pass(id, TimeSpan.FromMinutes(8));
        await CloseAndSign(id);
        var opened = await Database.First<DateTimeOffset>($"select opened_at from gathering where id = {id}");
        foreach (var (inside, minute) in new[] { (true, 1), (false, 2), (true, 4), (false, 7) })
        {
            await Database.Execute(
                $"insert into attendance_mark (gathering, member, inside, at) values ({id}, {Member.Id}, {inside}, {opened.AddMinutes(minute)})"
            );
        }

        // More than one step takes.
        await Database.Execute(
            $"""
            insert into attendance_mark (gathering, member, inside, at)
            with recursive crowd (nth) as (select 1 union all select nth + 1 from crowd where nth < 150)
            select {id}, 'm-crowd' || nth, 1, {opened.AddMinutes(3)} from crowd
            """
        );
        Sql moments = $"select count(distinct at) from attendance_mark where gathering = {id} and inside = 1";

        await DeleteAt(Now.AddYears(1).AddDays(-1));
        Assert.NotNull(await store.FindAsync(picture.Id));
        Assert.InRange(await Database.First<int>(moments), 3, 4);

        await DeleteAt(Now.AddYears(1).AddDays(1));
        Assert.Null(await store.FindAsync(picture.Id));
        Assert.Equal(1, await Database.First<int>(moments));
        var meeting = (await hub.Services.GetRequiredService<GatheringQueries>().Find(id))!;
        var line = (
            await hub.Services.GetRequiredService<AttendanceQueries>().Roster(meeting, 0, 50, null)
        ).Lines.Single(it => it.Line.Member == Member.Id);
        Assert.Equal((Presence.Present, 240, null), (line.Presence, line.Seconds, line.FirstIn));
        var roll = await hub.Services.GetRequiredService<MinutesRoll>().GetAll(meeting);
        Assert.False(roll.Single(it => it.Member == Member.Id).LeftEarly);

        async Task DeleteAt(DateTimeOffset now)
        {
            await Retention.Delete(DataKind.RoomMedia, now);
            await Retention.Delete(DataKind.Attendance, now);
        }
    }

    [Fact]
    public async Task A_member_withdraws_the_reason_of_an_absence_and_stays_excused_and_is_told_which_rule_keeps_the_income()
    {
        var id = await Call();
        await hub.SubmitAsync(id, new ExcuseMember(await As(Secretary), Member.Id, "住院"));
        await Database.Execute(
            $"insert into training_exemption (member, year, ground, at) values ({Member.Id}, 2001, 'Illness', 0), ({Other.Id}, 2001, 'Illness', 0)"
        );
        Assert.True(await Held("absence") > 0 && await Held("health") > 0);

        await Do(Member, "/api/me/consents/withdraw", new { requestId = Request, field = "absence" });
        await Do(Member, "/api/me/consents/withdraw", new { requestId = Request, field = "health" });

        Assert.Equal((0, 0), (await Held("absence"), await Held("health")));
        Assert.Equal(
            1,
            await Database.Execute($"delete from training_exemption where year = 2001 and ground is not null")
        );
        var roster = (await Get(Secretary, $"{id}/roster")).Expect(HttpStatusCode.OK).Text;
        Assert.True(
            roster.Contains("excused", StringComparison.Ordinal) && !roster.Contains("住院", StringComparison.Ordinal),
            roster
        );
        await Do(
            Member,
            "/api/me/consents/withdraw",
            new { requestId = Request, field = "income" },
            "consent.required"
        );

        async Task<int> Held(string field) =>
            (await Get(Member, "/api/me/consents"))
                .Json.EnumerateArray()
                .Single(it => it.GetProperty("field").GetString() == field)
                .GetProperty("count")
                .GetInt32();
    }
}

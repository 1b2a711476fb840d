using Platform.Core;
using Platform.Notifications;

namespace Grains.Tests.Notifications;

/// <summary>When a phone rings and when it does not: each example with the times of a real evening.</summary>
public sealed class EscalationTests
{
    private static readonly HubCalendar Calendar = new();
    private static readonly WorkingDays Days = new(Calendar, [new DateOnly(2026, 10, 1)], []);

    /// <summary>A moment of Thursday, 12 March 2026, as a clock on the wall shows it.</summary>
    private static DateTimeOffset At(string time, int day = 12) =>
        Calendar.At(
            new DateOnly(2026, 3, day),
            TimeOnly.Parse(time, System.Globalization.CultureInfo.InvariantCulture)
        );

    private static Unread Summons(string at, string until = "23:59") => new(Urgency.Now, At(at)) { EndsAt = At(until) };

    private static Move Decide(Unread line, DateTimeOffset now, QuietHours? quiet = null) =>
        Escalation.Decide(line, quiet ?? QuietHours.Usual, Days, now);

    private static readonly Move Message = new(Step.Message);
    private static readonly Move Sms = new(Step.Sms);
    private static readonly Move Over = new(Step.Over);

    private static Move Wait(DateTimeOffset until) => new(Step.Wait, until);

    [Fact]
    public void Who_has_no_device_connected_is_called_at_once() =>
        Assert.Equal(Message, Decide(Summons("19:32:07"), At("19:32:07")));

    [Fact]
    public void An_open_page_has_ten_seconds_to_show_the_summons()
    {
        var summons = Summons("19:32:07") with { Connected = true };

        Assert.Equal(Wait(At("19:32:17")), Decide(summons, At("19:32:07")));
        Assert.Equal(Wait(At("19:32:17")), Decide(summons, At("19:32:16.999")));
        Assert.Equal(Message, Decide(summons, At("19:32:17")));
        Assert.Equal(Over, Decide(summons with { Settled = true }, At("19:32:17")));
    }

    [Fact]
    public void An_sms_follows_after_three_minutes_only_if_an_officer_ticked_it()
    {
        var called = Summons("19:32:07") with { RangAt = At("19:32:08"), LastAt = At("19:32:08"), Sent = 1 };

        Assert.Equal(Over, Decide(called, At("19:35:08")));
        Assert.Equal(Wait(At("19:35:08")), Decide(called with { Sms = true }, At("19:32:09")));
        Assert.Equal(Sms, Decide(called with { Sms = true }, At("19:35:08")));
        Assert.Equal(Over, Decide(called with { Sms = true, Settled = true }, At("19:35:08")));
    }

    [Fact]
    public void Nobody_gets_more_than_three_messages_about_a_gathering()
    {
        Assert.Equal(Message, Decide(Summons("19:40") with { Sent = 2 }, At("19:40")));
        Assert.Equal(Over, Decide(Summons("19:40") with { Sent = 3 }, At("19:40")));
        Assert.Equal(Over, Decide(Summons("19:40") with { Sent = 3, RangAt = At("19:41"), Sms = true }, At("19:45")));
    }

    [Fact]
    public void What_members_founded_sends_two_messages_a_day_and_no_sms()
    {
        Assert.Equal(Message, Decide(Summons("19:40") with { FoundersToday = 1 }, At("19:40")));
        Assert.Equal(Over, Decide(Summons("19:40") with { FoundersToday = 2 }, At("19:40")));
        Assert.Equal(
            Over,
            Decide(Summons("19:40") with { FoundersToday = 1, RangAt = At("19:40"), Sms = true }, At("19:43"))
        );
    }

    [Theory]
    [InlineData(false, "22:00:01")]
    [InlineData(true, "22:00:10")]
    public void Summoned_at_21_59_59_9_the_message_is_sent(bool connected, string turn) =>
        Assert.Equal(Message, Decide(Summons("21:59:59.9") with { Connected = connected }, At(turn)));

    [Fact]
    public void Summoned_at_22_00_00_0_and_over_at_22_40_no_phone_rings()
    {
        var summons = Summons("22:00:00.0", until: "22:40");

        Assert.Equal(Wait(At("07:00", day: 13)), Decide(summons, At("22:00:00.0")));
        Assert.Equal(Over, Decide(summons, At("22:40")));
        Assert.Equal(Over, Decide(summons, At("07:00", day: 13)));
    }

    [Fact]
    public void An_emergency_gets_through_the_quiet_hours_unless_members_founded_the_branch()
    {
        var emergency = Summons("02:00") with { IsEmergency = true };

        Assert.Equal(Message, Decide(emergency, At("02:00")));
        Assert.Equal(Wait(At("07:00")), Decide(emergency with { FoundersToday = 0 }, At("02:00")));
    }

    [Fact]
    public void Operators_are_told_at_once_and_nobody_is_woken_for_it()
    {
        Assert.Equal(Message, Decide(new Unread(Urgency.Alarm, At("21:00")), At("21:00")));
        Assert.Equal(Wait(At("07:00", day: 13)), Decide(new Unread(Urgency.Alarm, At("23:00")), At("23:00")));
    }

    [Fact]
    public void The_start_of_the_quiet_hours_is_included_and_the_end_is_not()
    {
        Assert.Equal(Wait(At("07:00")), Decide(Summons("06:59:59.9"), At("06:59:59.9")));
        Assert.Equal(Message, Decide(Summons("07:00"), At("07:00")));
        // What was held back for a moment goes out, too.
        Assert.Equal(Message, Decide(Summons("06:59:59.9"), At("07:00")));
    }

    [Fact]
    public void Everybody_may_choose_other_quiet_hours()
    {
        var nap = new QuietHours(new TimeOnly(12, 30), new TimeOnly(14, 0));

        Assert.Equal(Wait(At("14:00")), Decide(Summons("12:30"), At("12:30"), nap));
        Assert.Equal(Message, Decide(Summons("23:10"), At("23:10"), nap));
    }

    [Fact]
    public void A_hub_that_was_down_at_the_summons_wakes_nobody_at_night() =>
        Assert.Equal(Wait(At("07:00", day: 13)), Decide(Summons("21:50"), At("23:10")));

    [Fact]
    public void A_reply_goes_out_if_it_is_still_unread_after_ten_minutes()
    {
        var reply = new Unread(Urgency.Soon, At("19:00"));

        Assert.Equal(Wait(At("19:10")), Decide(reply, At("19:00")));
        Assert.Equal(Message, Decide(reply, At("19:10")));
        Assert.Equal(Over, Decide(reply with { Settled = true }, At("19:10")));
        Assert.Equal(Over, Decide(reply, At("19:00").AddDays(3)));
    }

    [Fact]
    public void While_an_earlier_line_about_the_same_place_is_on_its_way_the_next_waits_for_it()
    {
        var reply = new Unread(Urgency.Soon, At("19:05")) { Behind = At("07:00", day: 13) };

        Assert.Equal(Wait(At("07:00", day: 13)), Decide(reply, At("19:15")));
        Assert.Equal(Wait(At("19:16")), Decide(reply with { Behind = At("19:15") }, At("19:15")));
        Assert.Equal(Over, Decide(reply with { Settled = true }, At("19:15")));
    }

    [Fact]
    public void A_reminder_of_a_gathering_waits_ten_minutes_too_and_lapses_when_that_opens()
    {
        var reminder = new Unread(Urgency.Meeting, At("19:00")) { EndsAt = At("19:30") };

        Assert.Equal(Wait(At("19:10")), Decide(reminder, At("19:00")));
        Assert.Equal(Message, Decide(reminder, At("19:10")));
        Assert.Equal(Over, Decide(reminder, At("19:30")));
        Assert.Equal(Over, Decide(reminder with { EndsAt = null }, At("19:20")));
    }

    [Fact]
    public void Messages_held_back_over_night_go_out_together_at_seven()
    {
        foreach (var at in new[] { "21:55", "22:30", "23:15" })
        {
            var reply = new Unread(Urgency.Soon, At(at));
            Assert.Equal(Wait(At("07:00", day: 13)), Decide(reply, At(at) + Escalation.SoonAfter));
            Assert.Equal(Message, Decide(reply, At("07:00", day: 13)));
        }
    }

    [Fact]
    public void A_digest_goes_out_at_half_past_eight_on_the_next_working_day()
    {
        // Friday evening, so Monday; and over a holiday.
        Assert.Equal(
            Wait(At("08:30", day: 16)),
            Decide(new Unread(Urgency.Digest, At("18:00", day: 13)), At("18:00", day: 13))
        );
        var eve = Calendar.At(new DateOnly(2026, 9, 30), new TimeOnly(9, 0));
        Assert.Equal(
            Wait(Calendar.At(new DateOnly(2026, 10, 2), new TimeOnly(8, 30))),
            Decide(new Unread(Urgency.Digest, eve), eve)
        );
        // It lapses with the next one.
        Assert.Equal(At("08:30", day: 17), Escalation.LapsesAt(new Unread(Urgency.Digest, At("18:00", day: 13)), Days));
        Assert.Equal(Over, Decide(new Unread(Urgency.Digest, At("18:00", day: 13)), At("08:30", day: 17)));
    }

    [Fact]
    public void A_digest_that_was_missed_while_the_hub_was_down_rings_only_within_its_working_day()
    {
        // Queued on Thursday for Friday, by somebody who has no quiet hours.
        var (reminder, never) = (new Unread(Urgency.Digest, At("10:00")), QuietHours.Create(0, 0));

        Assert.Equal(Message, Decide(reminder, At("17:59", day: 13), never));
        Assert.All([At("18:00", day: 13), At("00:00:12", day: 15), At("10:00", day: 15), At("08:29", day: 16)], now =>
            Assert.Equal(Over, Decide(reminder, now, never))
        );
    }

    [Fact]
    public void Who_sleeps_by_day_gets_the_digest_when_their_quiet_hours_end()
    {
        var (reminder, day) = (new Unread(Urgency.Digest, At("10:00")), QuietHours.Create(8 * 60, 19 * 60));

        Assert.Equal(Wait(At("19:00", day: 13)), Decide(reminder, At("08:30", day: 13), day));
        Assert.Equal(Message, Decide(reminder, At("19:00:05", day: 13), day));
    }

    [Fact]
    public void A_new_sign_in_code_is_told_at_any_hour_and_lapses_after_a_day()
    {
        var code = new Unread(Urgency.Security, At("03:00"));

        Assert.Equal(Message, Decide(code, At("03:00")));
        Assert.Equal(Over, Decide(code, At("03:00", day: 13)));
    }

    [Fact]
    public void Points_and_reactions_never_leave_the_hub() =>
        Assert.Equal(Over, Decide(new Unread(Urgency.Never, At("19:00")), At("19:30")));

    [Fact]
    public void Two_messages_to_one_person_are_three_seconds_apart() =>
        Assert.Equal(
            Wait(At("19:32:10")),
            Decide(Summons("19:32:08") with { LastAt = At("19:32:07") }, At("19:32:08"))
        );
}

using Grains.Gatherings;

namespace Modules.Registry;

/// <summary>Whose figures are disputed and not decided yet: whoever reads one of them reads 「有异议」 beside it.</summary>
public sealed class OpenDisputes(HubDatabase database) : IFeature, IAttendanceDisputes
{
    public Task<HashSet<string>> GetDisputingMembers(string gathering) =>
        Members($"field = {CorrectionField.Attendance} and about = {gathering}");

    public async Task<Dictionary<string, MeetingMark>> GetOriginalMarks(string gathering) => (
            await database.Query<(string Member, MeetingMark Was)>(
                $"""
                select member, was from correction where field = {CorrectionField.Attendance} and about = {gathering}
                    and state = 'Applied' order by decided_at, filed_at
                """
            )
        ).DistinctBy(static it => it.Member).ToDictionary();

    public Task<IReadOnlyList<string>> GetDisputedMeetings(string member) =>
        database.Query<string>(
            $"select about from correction where member = {member} and field = {CorrectionField.Attendance} and state = 'Open'"
        );

    public async Task<HashSet<(string Member, string Gathering)>> FindOpenDisputes(string[] members) =>
        [
            .. await database.Query<(string, string)>(
                $"select member, about from correction where member in {members} and field = {CorrectionField.Attendance} and state = 'Open'"
            ),
        ];

    public Task<HashSet<string>> OfHours(int year) =>
        Members($"field = {CorrectionField.Hours} and substr(about, 1, 5) = {year + "/"}");

    private async Task<HashSet<string>> Members(Sql which) =>
        [.. await database.Query<string>($"select member from correction where state = 'Open' and {which}")];
}

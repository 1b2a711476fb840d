namespace Modules.Registry;

/// <summary>
/// A probation follows a corrected 入党日期. It never begins before the step on record, because a typed date must not shorten it.
/// An extended probation keeps the end that was voted.
/// </summary>
public sealed class ProbationDates(HubDatabase database) : IFeature, IRosterFollower
{
    public Task<Changes> Apply(RosterStep step) => Task.FromResult(new Changes());

    public async Task<Changes> Redate(string member, DateOnly? joined)
    {
        Sql running = $"member = {member} and stage = 'Probationary' and extended = 0";
        var days = await database.Query<DateOnly>(
            $"""
            select day from development_step
            where member in (select member from development where {running}) and step in ('Admitted', 'Recorded')
            order by version desc limit 1
            """
        );
        if (days is not [var recorded])
        {
            return new Changes();
        }

        var since = joined > recorded ? joined.Value : recorded;
        return new Changes().May(
            $"update development set since = {since}, due = {DevelopmentRules.DueOf(Category.Probationary, since)} where {running}"
        );
    }
}

namespace Modules.Dues;

/// <summary>The incomes from which dues are worked out.</summary>
internal sealed class IncomeRecords(BooksDirectory books, HubCalendar calendar, TimeProvider clock)
    : IFeature,
        ISensitiveData
{
    public Sensitive Field => Sensitive.Income;

    public Sql Count(string member) =>
        $"select (select count(*) from dues_base where member = {member}) + (select count(*) from dues_request where member = {member} and state = 'Pending' and fen is not null)";

    public Task<Changes> Forget(Actor actor) => Task.FromResult<Changes>(RetentionRefusals.ConsentRequired);

    public async Task<int?> KeptYears() => (await books.Map()).PolicyOf(calendar.DateOf(clock.GetUtcNow())).BaseYears;
}

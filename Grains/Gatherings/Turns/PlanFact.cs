using Platform.Storage;
using Platform.Storage.Journal;

namespace Grains.Gatherings;

/// <summary>A change to a plan that the room does not keep in memory.</summary>
public sealed record PlanFact(RowWrite Write) : IRoomFact
{
    public static PlanFact May(Sql statement) => new(Sql.May(statement));

    public static PlanFact Must(Sql statement) => new(Sql.Must(statement));

    RowWrite IRoomFact.Row(string gathering) => Write;
}

namespace Platform.Organisation;

/// <summary>A feature that adds rows to the export of a node's figures on the territorial line.</summary>
public interface IStatisticsSection
{
    Task<IEnumerable<object[]>> Rows(StatisticsPlace place, CancellationToken cancellation);
}

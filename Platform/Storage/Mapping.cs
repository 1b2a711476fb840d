using System.Data;
using System.Globalization;
using Dapper;

namespace Platform.Storage;

/// <summary>
/// How rows become values, the same on both databases: moments are Unix milliseconds, dates yyyy-MM-dd.
/// </summary>
public static class Mapping
{
    private const string DateFormat = "yyyy-MM-dd";

    public static void Register()
    {
        DefaultTypeMap.MatchNamesWithUnderscores = true;
        SqlMapper.RemoveTypeMap(typeof(DateTimeOffset));
        SqlMapper.RemoveTypeMap(typeof(DateTimeOffset?));
        SqlMapper.RemoveTypeMap(typeof(DateOnly));
        SqlMapper.RemoveTypeMap(typeof(DateOnly?));
        SqlMapper.AddTypeHandler(new MomentHandler());
        SqlMapper.AddTypeHandler(new DayHandler());
    }

    public static long Ms(this DateTimeOffset at) => at.ToUnixTimeMilliseconds();

    public static long? Ms(this DateTimeOffset? at) => at?.ToUnixTimeMilliseconds();

    public static DateTimeOffset Moment(this long ms) => DateTimeOffset.FromUnixTimeMilliseconds(ms);

    public static string Text(this DateOnly day) => day.ToString(DateFormat, CultureInfo.InvariantCulture);

    /// <summary>What a row parser gave. For a single column that is the database's own type.</summary>
    public static T As<T>(object? parsed) =>
        parsed switch
        {
            T row => row,
            null => default!,
            _ => (T)
                Convert.ChangeType(
                    parsed,
                    Nullable.GetUnderlyingType(typeof(T)) ?? typeof(T),
                    CultureInfo.InvariantCulture
                ),
        };

    public static long Bit(this bool on) => on ? 1 : 0;

    /// <summary>Where a query has one column, such as the minimum of no rows, Dapper passes NULL to the handler.</summary>
    private abstract class Handler<T> : SqlMapper.TypeHandler<T>, SqlMapper.ITypeHandler
    {
        object? SqlMapper.ITypeHandler.Parse(Type destinationType, object value) =>
            value is DBNull ? null : Parse(value);
    }

    private sealed class MomentHandler : Handler<DateTimeOffset>
    {
        public override void SetValue(IDbDataParameter parameter, DateTimeOffset value)
        {
            parameter.DbType = DbType.Int64;
            parameter.Value = value.ToUnixTimeMilliseconds();
        }

        public override DateTimeOffset Parse(object value) => ((long)value).Moment();
    }

    private sealed class DayHandler : Handler<DateOnly>
    {
        public override void SetValue(IDbDataParameter parameter, DateOnly value)
        {
            parameter.DbType = DbType.String;
            parameter.Value = value.Text();
        }

        public override DateOnly Parse(object value) =>
            DateOnly.ParseExact((string)value, DateFormat, CultureInfo.InvariantCulture);
    }
}

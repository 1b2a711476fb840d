namespace Modules.Admin;

/// <summary>What is wrong with the daily backups, and what to do.</summary>
public sealed record BackupCause(string Zh, string En)
{
    public static readonly BackupCause NoCopy = new(
        "数据库所在的磁盘之外，还没有经过核实的近期备份。如果还没有设置异地备份，请指定存储桶（Offsite:Endpoint）或第二块磁盘（Offsite:Folder）；设置后，复制成功时这条提醒会消失。",
        "No recent backup is known to lie off the database's disk. If you have not yet, name a bucket (Offsite:Endpoint) or a second disk (Offsite:Folder). This reminder ends once a copy has arrived there."
    );

    internal static readonly BackupCause KeyUnsaved = new(
        "备份密钥还没有确认另存，所以备份不会用它加密。书记可以在待办里保存；也可以自行另存，再到“备份与升级”核对。",
        "The backup key is not known to be saved, so it encrypts no backup. The top secretary can save it from the to-do list. Or keep a copy off this server, then confirm it under Backup and upgrade."
    );

    internal static BackupCause NoRoom(string folder, long needed, long free, long reserve) =>
        new(
            $"{folder} 空间不足：备份最多需要 {needed} MB，另须保留 {reserve} MB，现在只剩 {free} MB。请扩容，调小 Backups:Keep，或更换 Backups:Folder。",
            $"There is too little room in {folder}: the backup needs up to {needed} MB and {reserve} MB have to stay free, but only {free} MB are. Enlarge the disk, lower Backups:Keep, or set another Backups:Folder."
        );

    internal static BackupCause Unwritable(string folder, string why) =>
        new(
            $"无法写入 {folder}（{why}）。请检查磁盘空间和目录权限；以 systemd 服务运行时，数据目录之外的目录须写入 ReadWritePaths=。",
            $"{folder} cannot be written ({why}). Check its free space and owner. Under systemd, a folder outside the data folder has to be listed in ReadWritePaths=."
        );

    internal static BackupCause Full(string folder, long reserve) =>
        new(
            $"{folder} 空间不足：写入后须保留 {reserve} MB（Backups:FreeMegabytes）。请扩容或更换目录。",
            $"There is too little room in {folder}, where {reserve} MB have to stay free (Backups:FreeMegabytes). Enlarge the disk or choose another folder."
        );

    internal static BackupCause Absent(string folder) =>
        new(
            $"目录 {folder} 不存在。请检查磁盘是否已挂载；如果位置没错，请手动创建这个目录。",
            $"The folder {folder} does not exist. Check that its disk is mounted. If the place is right, create the folder."
        );

    internal static BackupCause Unmounted(string folder) =>
        new(
            $"{folder} 已不在原来那块磁盘上。请重新挂载磁盘，或在设置里改用别的目录。",
            $"{folder} is no longer on its separate disk. Mount that disk again, or set another folder."
        );

    internal static BackupCause BucketAway(string place, BucketException why) =>
        new(
            $"无法使用存储桶 {place}（{why.Zh}）。请检查网络和 Offsite 的各项设置，再运行 hub check --lang zh。",
            $"The bucket {place} cannot be used ({why.Message}). Check the network and the Offsite settings, then run hub check."
        );

    internal static BackupCause NotSent(BackupCause why) =>
        new(
            $"本机备份已写好，但异地备份出错：{why.Zh}",
            $"The local backup was written, but the off-site step failed. {why.En}"
        );

    internal static BackupCause Damaged(string folder) =>
        new(
            $"{folder} 中的备份未通过校验，旧备份都已保留。请检查磁盘。",
            $"A backup in {folder} did not read back as it was written. The older ones were kept. Check the disk."
        );

    internal static BackupCause Dangling(string tables) =>
        new(
            $"数据表 {tables} 引用了不存在的记录，这样的备份无法恢复，旧备份都已保留。数据库可能被手工改动过，请用 SQLite 的 pragma foreign_key_check 找出并修正。",
            $"Rows in {tables} refer to rows that do not exist, so a backup of this database cannot be restored. Earlier backups were kept. It may have been edited by hand: find the rows with SQLite's pragma foreign_key_check."
        );

    public static readonly BackupCause WayBack = new(
        "请停止 Hub，把数据目录（或数据库）另存一份。先试 hub backup rescue.zip，它含有全部还能读出的数据；再用 hub restore（带上 --key-file）恢复这个文件，写不出来就恢复最近的每日备份。旧备份都已保留。",
        "Stop the hub and keep a copy of its data. Try hub backup rescue.zip, which saves all that can still be read. Then give hub restore that file or, failing that, the newest daily backup, with --key-file. Earlier backups were kept."
    );

    public static BackupCause DatabaseDamaged(string damage) =>
        new($"数据库已损坏（{damage}）。{WayBack.Zh}", $"The database is damaged ({damage}). {WayBack.En}");

    internal static BackupCause Strangers(string place, string names) =>
        new(
            $"{place} 里有不是本系统写的备份：{names}。可能有另一个副本也在往那里备份，或者数据库被换成了较早的。轮换已暂停。{TakeOver.Zh}",
            $"{place} has backups that this hub did not write: {names}. Another copy of the hub writes there too, or the database was replaced by an older one. Rotation has stopped. {TakeOver.En}"
        );

    internal static BackupCause Moved(string place) =>
        new(
            $"数据库是从别处复制或迁移来的，原来的系统可能还在使用 {place}，轮换已暂停。{TakeOver.Zh}",
            $"The database was copied or moved here, and the original may still use {place}, so rotation has stopped. {TakeOver.En}"
        );

    private static BackupCause TakeOver =>
        new(
            "请给副本设置 Backups:Daily=false，再在正式系统上运行 hub daily-backup take-over。",
            "Set Backups:Daily=false on any copy, then run on the real hub: hub daily-backup take-over"
        );

    internal static BackupCause FailedVerification(string place) =>
        new(
            $"{place} 中最新的备份已丢失或损坏，系统即将重新备份。请检查磁盘或存储桶。",
            $"The newest backup in {place} is gone or damaged, and is about to be made again. Check the disk or bucket."
        );

    internal static BackupCause KeyFile(string path) =>
        new(
            $"{path} 无法读取，或者不是密钥。请放回另存的那一份。",
            $"{path} cannot be read, or holds no key. Put your copy of it back."
        );

    internal static BackupCause KeyChanged(string file) =>
        new(
            $"从 {file} 起，备份换了密钥。请另存一份新密钥；更早的备份仍需要旧密钥。",
            $"From {file} on, backups have another key. Keep a copy of the new one. Older backups still need the old one."
        );

    internal static BackupCause Fault(string id) =>
        new($"备份时出错，请在日志中查找 {id}。", $"It ended with a fault. Look for {id} in the log.");
}

/// <summary>Ends a daily backup for a cause that operators can put right.</summary>
public sealed class BackupRefusedException(BackupCause cause, Exception? inner = null) : Exception(cause.En, inner)
{
    public BackupCause Cause { get; } = cause;
}
